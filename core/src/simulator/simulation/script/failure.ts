/** Builds the step of one failure, and the script that `simulate --fail` runs. "Bucket" means TiFlash's S3 storage. */

import { majority } from '../../../base/facts/majority';
import { message, tr } from '../../../base/messages/message';
import type { Result } from '../../../base/result';
import { defaultDiskSlowdown, type FailureMode } from '../../../input/formats/scenario/scenario';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import { asLikely } from '../../../model/description/failures/failed-domain';
import { type Layout, resolveFailure } from '../../../model/description/failures/failure-domain';
import type { Node } from '../../../model/description/nodes';
import { guessedMachines } from '../../../model/description/nodes';
import { holdsRegions } from '../../../model/description/stores';
import { goesDownWhenFull } from '../../../model/disks/account/limits';
import { isBucket } from '../../../model/results/bucket';
import { type CutLink, sidesOfLink } from './cut-link';
import { noPlannedWrites } from './data-change';
import { defaultGrowthMs, type Failure, nodesIn, type Script, silences } from './script';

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

const messages = {
  bothSides: tr('{node} is on both sides of the partition. Name sides that do not overlap.'),
  wholeBucket: tr(
    'S3 can only fail as a whole, for all TiFlash nodes. Fail `s3` by itself, and leave out how it fails.',
  ),
  noDisk: tr(
    '{subject} has no TiKV or TiFlash, and only their disks are simulated. Use hang or crash instead.',
  ),
};

/** One failure to simulate. Times are in ms from the failure. */
export interface OneFailure {
  /** Failure domains as the user writes them: `zone=z3`, `machine=10.0.0.1,pd=pd-2`. */
  readonly fail: string;
  /** The kind of failure. The default is a crash. */
  readonly how?: (typeof failureWords)[number];
  readonly healsMs?: number;
  readonly untilMs?: number;
  /** True if the plan's writes and growth are simulated. `fail` may then be empty. */
  readonly writes?: boolean;
  /** True to add example Regions to the result. */
  readonly regions?: boolean | undefined;
  readonly seed: number;
}

/** Returns the script of a single failure, with a heal step if `healsMs` is given. */
export function failureScript(cluster: Description, request: OneFailure): Result<Script> {
  const { fail, how = 'crash', healsMs, untilMs, seed, regions } = request;
  const problem = request.writes === true ? noPlannedWrites(cluster) : undefined;
  if (problem !== undefined) return { ok: false, problem };
  const writing = request.writes === true ? { writing: { isPlanned: true, tables: new Set<string>() } } : {};
  const script = { start: cluster, cluster, untilMs, expectations: [], seed, regions, ...writing };
  if (fail === '' && request.writes === true)
    return { ok: true, result: { ...script, steps: [], untilMs: untilMs ?? defaultGrowthMs } };
  const sides = sidesOfLink(cluster, fail, how === 'crash' || how === 'partition');
  if (sides?.ok === false) return sides;
  const failure = sides
    ? cutStep(cluster, sides.result)
    : failureStep(cluster, fail, modes[how], goesDownWhenFull(cluster));
  if (!failure.ok) return failure;
  const { named: nodes, domains, subject } = failure.result;
  const hasBucket = domains.some(isBucket);
  const heals =
    healsMs === undefined ? [] : [{ kind: 'heal', atMs: healsMs, subject, nodes, hasBucket } as const];
  return {
    ok: true,
    result: { ...script, steps: [failure.result, ...heals], ...(sides && { link: sides.result.between }) },
  };
}

/** Returns the partition between two sides. If it splits the cluster in two, its subject is the side that is cut off. */
function cutStep(layout: Layout, { from, to }: CutLink): Result<Failure> {
  const how = { kind: 'partition', oneWay: false, from, to } as const;
  const step = failureStep(layout, from, how, false);
  const isFromAffected =
    !step.ok || step.result.named.some((node) => nodesIn(step.result.domains).includes(node));
  return isFromAffected ? step : failureStep(layout, to, how, false);
}

/**
 * Returns a step that fails `subject`, such as `zone=z3`, at time 0, or a problem such as an unknown name. With
 * `lacksReserve`, a full disk crashes its TiKV.
 */
export function failureStep(
  layout: Layout,
  subject: string,
  how: FailureMode,
  lacksReserve: boolean,
): Result<Failure> {
  const certain = buildFailureStep((text) => resolveFailure(layout, text), layout, subject, how);
  if (
    certain.ok &&
    how.kind === 'fullDisk' &&
    lacksReserve &&
    certain.result.named.some(({ role }) => role === 'tikv')
  )
    return { ok: true, result: outOfSpace(certain.result) };
  // `possibleNodes` have an unknown location, so they may be in the domain. If their subnets suggest their zones, build
  // the failure again under that guess, and attach it as `likely`.
  if (
    !certain.ok ||
    !certain.result.domains.some(({ possibleNodes: perhaps }) => guessedMachines(perhaps).length > 0)
  )
    return certain;
  const resolveLikely: Resolver = (text) => {
    const resolved = resolveFailure(layout, text);
    return resolved.ok ? { ok: true, result: resolved.result.map(asLikely) } : resolved;
  };
  const guessed = buildFailureStep(resolveLikely, layout, subject, how);
  if (!guessed.ok) return certain;
  const { domains, named, cut, isDeaf } = guessed.result;
  return { ok: true, result: { ...certain.result, likely: { domains, named, cut, isDeaf } } };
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

type Resolver = (text: string) => Result<readonly FailedDomain[]>;

/** Builds the failure, with `resolve` to turn names into failure domains. */
function buildFailureStep(
  resolve: Resolver,
  layout: Layout,
  subject: string,
  how: FailureMode,
): Result<Failure> {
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

/** Returns all nodes outside these domains, as one domain. */
function restOf({ nodes }: Layout, domains: readonly FailedDomain[]): FailedDomain {
  const unlocatedNodes = domains.flatMap((domain) => domain.possibleNodes);
  const excluded = new Set([...nodesIn(domains), ...unlocatedNodes]);
  return { path: '', nodes: nodes.filter((node) => !excluded.has(node)), possibleNodes: unlocatedNodes };
}

type Side = readonly FailedDomain[];

/**
 * Returns `step` as a partition between two sides. If some nodes are on neither side, both sides stay up, and only
 * the link between them is cut.
 */
function partition(
  { nodes }: Layout,
  step: Failure,
  fromSide: Side,
  toSide: Side,
  isOneWay: boolean,
): Result<Failure> {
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
  if (nodes.some(isOnNeitherSide))
    return { ok: true, result: { ...step, domains: [...fromSide, ...toSide], cut: { from, to } } };
  // The cluster is split in two. Nothing is served without PD's timestamps, so the side with PD's majority continues,
  // provided that it has stores. The other side counts as failed. `isDeaf` means that the failed side still sends but
  // receives nothing.
  const pdMembers = nodes.filter(({ role }) => role === 'pd');
  const fromSideContinues =
    pdMembers.filter((member) => from.has(member)).length >= majority(pdMembers.length) &&
    [...from].some(({ role }) => role === 'tikv');
  return {
    ok: true,
    result: {
      ...step,
      domains: fromSideContinues ? toSide : fromSide,
      isDeaf: fromSideContinues && isOneWay,
    },
  };
}
