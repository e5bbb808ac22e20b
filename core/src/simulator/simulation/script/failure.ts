/** Builds the step of one failure, and the script that `simulate --fail` runs. "Bucket" means TiFlash's S3 storage. */

import { refusedWithNearest } from '../../../base/findings/suggestion';
import { message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { type Result, refused } from '../../../base/result';
import { lastValueOf } from '../../../base/text/label-path';
import { defaultDiskSlowdown, type FailureMode } from '../../../input/formats/scenario/scenario';
import type { Description } from '../../../model/description/describe';
import { asLikely, type FailedDomain } from '../../../model/description/failures/failed-domain';
import { resolveFailure } from '../../../model/description/failures/failure-domain';
import {
  continuingSide,
  cutBetween,
  type LinkedLayout,
  linksIn,
  namedParts,
  type PartitionSide,
  restOf,
} from '../../../model/description/failures/partitions';
import type { Node } from '../../../model/description/nodes';
import { guessedMachines } from '../../../model/description/nodes';
import { holdsRegions } from '../../../model/description/stores';
import { goesDownWhenFull } from '../../../model/disks/account/limits';
import { endNames } from '../../../model/network/link-names';
import { isNamed } from '../../../model/network/sites';
import { isBucket } from '../../../model/results/bucket';
import { CutLinks } from './cut-links';
import { noPlannedWrites } from './data-change';
import { defaultGrowthMs, type Failure, type Heal, nodesIn, type Script, silences } from './script';

/** The values of `--how`. */
export const failureWords = [
  'crash',
  'power',
  'hang',
  'pause',
  'partition',
  'slow-disk',
  'full-disk',
] as const;

const modes: Readonly<Record<(typeof failureWords)[number], FailureMode>> = {
  crash: { kind: 'crash' },
  power: { kind: 'power' },
  hang: { kind: 'hang' },
  pause: { kind: 'pause' },
  partition: { kind: 'partition', oneWay: false },
  'slow-disk': { kind: 'slowDisk', factor: defaultDiskSlowdown },
  'full-disk': { kind: 'fullDisk' },
};

export const linkOnlyCut = tr('A link can only be cut. Leave out how it fails, or name a node too.');

const messages = {
  bothSides: tr('{node} is on both sides of the partition. Name sides that do not overlap.'),
  wholeBucket: tr(
    'S3 can only fail as a whole, for all TiFlash nodes. Fail `s3` by itself, and leave out how it fails.',
  ),
  noMember: tr('No running PD member has the name, the address or the site “{name}”. Available: {known}.'),
  noDisk: tr(
    '{subject} has no TiKV or TiFlash, and only their disks are simulated. Use hang or crash instead.',
  ),
};

/** One failure to simulate. Times are in ms from the failure. */
export interface OneFailure {
  /** Failure domains as the user writes them: `zone=z3`, `machine=10.0.0.1,pd=pd-2`, `link=z1:z2`. */
  readonly fail: string;
  /** The kind of failure. The default is a crash. */
  readonly how?: (typeof failureWords)[number];
  readonly healsMs?: number;
  readonly untilMs?: number;
  /** True if the plan's writes and growth are simulated. `fail` may then be empty. */
  readonly writes?: boolean;
  /** True to add example Regions to the result. */
  readonly regions?: boolean | undefined;
  /** The PD member that leads, by its name, its address or its site. It takes the place of what the files say. */
  readonly pdLeader?: string | undefined;
  readonly seed: number;
}

/** Returns the script of a single failure, with a heal step if `healsMs` is given. */
export function failureScript(described: Description, request: OneFailure): Result<Script> {
  const { fail, how = 'crash', healsMs, untilMs, seed, regions } = request;
  const problem = request.writes === true ? noPlannedWrites(described) : undefined;
  if (problem !== undefined) return { ok: false, problem };
  const writing = request.writes === true ? { writing: { isPlanned: true, tables: new Set<string>() } } : {};
  const script = { start: described, described, untilMs, expectations: [], seed, regions, ...writing };
  if (fail === '' && request.writes === true)
    return withPdLeader({ ...script, steps: [], untilMs: untilMs ?? defaultGrowthMs }, request.pdLeader);
  const parts = linksIn(described, fail);
  if (!parts.ok) return parts;
  const { links, rest } = parts.result;
  const hasNodes = links.length === 0 || rest.trim() !== '';
  if (!hasNodes && how !== 'crash' && how !== 'partition') return refused(linkOnlyCut);
  const failure = hasNodes
    ? failureStep(described, rest, modes[how], goesDownWhenFull(described))
    : undefined;
  if (failure?.ok === false) return failure;
  const cutLinks = new CutLinks();
  const failures = failure ? [failure.result] : [];
  const steps = [...failures, ...cutLinks.cut(described, links)];
  const heals = [
    ...failures.map(
      ({ named: nodes, domains, subject }): Heal => ({
        kind: 'heal',
        atMs: 0,
        subject,
        nodes,
        hasBucket: domains.some(isBucket),
      }),
    ),
    ...cutLinks.mend(described, links),
  ];
  if (healsMs !== undefined) steps.push(...heals.map((heal) => ({ ...heal, atMs: healsMs })));
  return withPdLeader({ ...script, steps }, request.pdLeader);
}

/** Returns a script in which PD is led by the member with this name or address, or by the first in a site or a failure domain. */
export function withPdLeader(script: Script, name: string | undefined): Result<Script> {
  if (name === undefined) return { ok: true, result: script };
  const { nodes, network } = script.start;
  const members = nodes.filter(({ role, isDown }) => role === 'pd' && !isDown);
  const sitesOf = (id: string) =>
    network.facts.nodes.flatMap((node) => (node.id === id ? network.sites.of(node) : []));
  const domain = resolveFailure(script.start, name);
  const member =
    members.find((one) => [one.id, one.name, one.address].includes(name)) ??
    members.find(({ id }) => sitesOf(id).every((site) => isNamed(site, name))) ??
    members.find((one) => domain.ok && nodesIn(domain.result).includes(one));
  if (member) return { ok: true, result: { ...script, pdLeader: member.id } };
  const problem = message(messages.noMember, { name, known: abbreviatedList(members.map(({ id }) => id)) });
  return refusedWithNearest(problem, lastValueOf(name), endNames(network.sites.all));
}

/**
 * Returns a step that fails `subject`, such as `zone=z3`, at time 0, or a problem such as an unknown name. With
 * `lacksReserve`, a full disk crashes its TiKV.
 */
export function failureStep(
  layout: LinkedLayout,
  subject: string,
  how: FailureMode,
  lacksReserve: boolean,
): Result<Failure> {
  const built = buildFailureStep(layout, subject, how, (domain) => domain);
  if (!built.ok) return built;
  const { result: failure } = built;
  if (how.kind === 'fullDisk' && lacksReserve && failure.named.some(({ role }) => role === 'tikv'))
    return { ok: true, result: outOfSpace(failure) };
  // `possibleNodes` have an unknown location, so they may be in the domain. If their subnets suggest their zones, attach
  // the failure under that guess as `likely`. A cut needs none, because `reachOf` reads the guesses itself.
  if (
    failure.cut ||
    !failure.domains.some(({ possibleNodes: perhaps }) => guessedMachines(perhaps).length > 0)
  )
    return built;
  const guessed = buildFailureStep(layout, subject, how, asLikely);
  if (!guessed.ok || guessed.result.cut) return built;
  const { domains, named, isDeaf } = guessed.result;
  return { ok: true, result: { ...failure, likely: { domains: domains.map(asLikely), named, isDeaf } } };
}

/** Returns the crash of the stores whose disks are full. The other processes of their machines keep running. */
function outOfSpace(failure: Failure): Failure {
  const domains = failure.domains.map(({ path, nodes, possibleNodes }) => ({
    path,
    nodes: nodes.filter(holdsRegions),
    possibleNodes: possibleNodes.filter(holdsRegions),
  }));
  return { ...failure, how: modes.crash, isOutOfSpace: true, domains, named: nodesIn(domains) };
}

/** Builds the failure. `located` chooses between the known and the guessed locations of a domain's nodes. */
function buildFailureStep(
  layout: LinkedLayout,
  subject: string,
  how: FailureMode,
  located: (domain: FailedDomain) => FailedDomain,
): Result<Failure> {
  const resolve = (text: string): Result<PartitionSide> => {
    const domains = resolveFailure(layout, text, layout.network.sites.all.length > 1 ? ['link'] : []);
    return domains.ok ? { ok: true, result: domains.result.map(located) } : domains;
  };
  const resolved = resolve(subject);
  if (!resolved.ok) return resolved;
  const step: Failure = {
    kind: 'fail',
    atMs: 0,
    subject,
    how,
    domains: resolved.result,
    named: nodesIn(resolved.result),
  };
  const partialBucketError = { ok: false, problem: message(messages.wholeBucket) } as const;
  const hasBucket = resolved.result.some(isBucket);
  const hasSides = how.kind === 'partition' && (how.from ?? how.to) !== undefined;
  // S3 cannot fail in part. Refuse a failure that leaves it responding, and a partition with explicit sides.
  if (hasBucket && (!silences(step) || hasSides)) return partialBucketError;
  // The nodes cannot tell why S3 does not respond, so every kind of failure of S3 counts as a crash.
  if (resolved.result.every(isBucket)) return { ok: true, result: { ...step, how: modes.crash } };
  if (
    (how.kind === 'slowDisk' || how.kind === 'fullDisk') &&
    !step.named.some(({ role }) => role === 'tikv' || role === 'tiflash')
  ) {
    return { ok: false, problem: message(messages.noDisk, { subject }) };
  }
  if (how.kind !== 'partition') return { ok: true, result: step };
  const from = resolve(how.from ?? subject);
  if (!from.ok) return from;
  const to = how.to === undefined ? undefined : resolve(how.to);
  if (to?.ok === false) return to;
  if ([...from.result, ...(to?.result ?? [])].some(isBucket)) return partialBucketError;
  return partition(layout, step, from.result, to?.result ?? [restOf(layout, from.result)], how.oneWay);
}

/**
 * Returns `step` as a partition between two sides. If some nodes are on neither side, both sides stay up, and only
 * the link between them is cut.
 */
function partition(
  layout: LinkedLayout,
  step: Failure,
  fromSide: PartitionSide,
  toSide: PartitionSide,
  isOneWay: boolean,
): Result<Failure> {
  const { nodes } = layout;
  const [from, to] = [new Set(nodesIn(fromSide)), new Set(nodesIn(toSide))];
  const onBothSides = nodes.find((node) => from.has(node) && to.has(node));
  if (onBothSides !== undefined)
    return { ok: false, problem: message(messages.bothSides, { node: onBothSides.id }) };
  const unlocatedNodes = new Set([...fromSide, ...toSide].flatMap((domain) => domain.possibleNodes));
  const isOnNeitherSide = (node: Node) =>
    ['tikv', 'pd', 'tidb'].includes(node.role) &&
    !from.has(node) &&
    !to.has(node) &&
    !unlocatedNodes.has(node);
  if (nodes.some(isOnNeitherSide)) {
    const domains = [...fromSide, ...toSide].map(asLikely);
    return { ok: true, result: { ...step, domains, cut: cutBetween(layout, fromSide, toSide) } };
  }
  // The cluster is split in two, and the side that does not continue counts as failed. `isDeaf` means that it still
  // sends but receives nothing.
  const fromSideContinues = continuingSide(layout, [toSide, fromSide]) === 1;
  const cutOff = (fromSideContinues ? toSide : fromSide).flatMap((domain) =>
    domain.path === '' ? namedParts(layout, domain) : domain,
  );
  return { ok: true, result: { ...step, domains: cutOff, isDeaf: fromSideContinues && isOneWay } };
}
