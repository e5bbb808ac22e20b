/** Builds the step of one failure, and the script that `simulate --fail` runs. */

import { majority } from '../../../base/facts/majority';
import { message, tr } from '../../../base/messages/message';
import type { Result } from '../../../base/result';
import { type FailureMode, usualSlowness } from '../../../input/formats/scenario/scenario';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import { asLikely } from '../../../model/description/failures/failed-domain';
import { type Layout, resolveFailure } from '../../../model/description/failures/failure-domain';
import type { Node } from '../../../model/description/nodes';
import { guessedMachines } from '../../../model/description/nodes';
import { isBucket } from '../../../model/results/bucket';
import { noPlannedWrites } from './data-change';
import { type Failure, nodesIn, type Script, silences, usualGrowthMs } from './script';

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
  'slow-disk': { kind: 'slowDisk', factor: usualSlowness },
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
  readonly seed: number;
}

/** Returns the script of a single failure and, optionally, its end. */
export function failureScript(cluster: Description, asked: OneFailure): Result<Script> {
  const { fail, how = 'crash', healsMs, untilMs, seed } = asked;
  const problem = asked.writes === true ? noPlannedWrites(cluster) : undefined;
  if (problem !== undefined) return { ok: false, problem };
  const writing = asked.writes === true ? { writing: { isPlanned: true, tables: new Set<string>() } } : {};
  const script = { start: cluster, cluster, untilMs, expectations: [], seed, ...writing };
  if (fail === '' && asked.writes === true)
    return { ok: true, result: { ...script, steps: [], untilMs: untilMs ?? usualGrowthMs } };
  const failure = failureStep(cluster, fail, modes[how]);
  if (!failure.ok) return failure;
  const { named: nodes, domains } = failure.result;
  const hasBucket = domains.some(isBucket);
  const heals =
    healsMs === undefined ? [] : [{ kind: 'heal', atMs: healsMs, subject: fail, nodes, hasBucket } as const];
  return {
    ok: true,
    result: { ...script, steps: [failure.result, ...heals] },
  };
}

/** Returns the failure of `subject` at time 0, or a problem such as a name that the cluster does not have. */
export function failureStep(places: Layout, subject: string, how: FailureMode): Result<Failure> {
  const known = stepBy((text) => resolveFailure(places, text), places, subject, how);
  if (!known.ok || !known.result.domains.some(({ perhaps }) => guessedMachines(perhaps).length > 0))
    return known;
  const resolveLikely: Resolver = (text) => {
    const found = resolveFailure(places, text);
    return found.ok ? { ok: true, result: found.result.map(asLikely) } : found;
  };
  const guessed = stepBy(resolveLikely, places, subject, how);
  if (!guessed.ok) return known;
  const { domains, named, cut, isDeaf } = guessed.result;
  return { ok: true, result: { ...known.result, likely: { domains, named, cut, isDeaf } } };
}

type Resolver = (text: string) => Result<readonly FailedDomain[]>;

function stepBy(resolve: Resolver, places: Layout, subject: string, how: FailureMode): Result<Failure> {
  const found = resolve(subject);
  if (!found.ok) return found;
  const step: Failure = {
    kind: 'fail',
    atMs: 0,
    subject,
    how,
    domains: found.result,
    named: nodesIn(found.result),
  };
  const wholeBucket = { ok: false, problem: message(messages.wholeBucket) } as const;
  const hasBucket = found.result.some(isBucket);
  const hasSides = how.kind === 'partition' && (how.from ?? how.to) !== undefined;
  if (hasBucket && (!silences(step) || hasSides)) return wholeBucket;
  // The nodes cannot distinguish why S3 does not respond, so every mode is a crash.
  if (found.result.every(isBucket)) return { ok: true, result: { ...step, how: modes.crash } };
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
  if ([...from.result, ...(to?.result ?? [])].some(isBucket)) return wholeBucket;
  return partition(places, step, from.result, to?.result ?? [restOf(places, from.result)], how.oneWay);
}

function restOf({ nodes }: Layout, domains: readonly FailedDomain[]): FailedDomain {
  const perhaps = domains.flatMap((domain) => domain.perhaps);
  const taken = new Set([...nodesIn(domains), ...perhaps]);
  return { path: '', nodes: nodes.filter((node) => !taken.has(node)), perhaps };
}

type Side = readonly FailedDomain[];

function partition(
  { nodes }: Layout,
  step: Failure,
  one: Side,
  other: Side,
  isOneWay: boolean,
): Result<Failure> {
  const [from, to] = [new Set(nodesIn(one)), new Set(nodesIn(other))];
  const both = nodes.find((node) => from.has(node) && to.has(node));
  if (both !== undefined) return { ok: false, problem: message(messages.bothSides, { node: both.id }) };
  const perhaps = new Set([...one, ...other].flatMap((domain) => domain.perhaps));
  const isThird = (node: Node) =>
    ['tikv', 'pd', 'tidb'].includes(node.role) && !from.has(node) && !to.has(node) && !perhaps.has(node);
  if (nodes.some(isThird))
    return { ok: true, result: { ...step, domains: [...one, ...other], cut: { from, to } } };
  // Nothing is served without timestamps, so the side with PD's majority continues, provided that it has stores.
  const members = nodes.filter(({ role }) => role === 'pd');
  const goesOn =
    members.filter((member) => from.has(member)).length >= majority(members.length) &&
    [...from].some(({ role }) => role === 'tikv');
  return { ok: true, result: { ...step, domains: goesOn ? other : one, isDeaf: goesOn && isOneWay } };
}
