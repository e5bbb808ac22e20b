/** Accepts or refuses a design, by running the checks of `size`, `survive`, `check` and `simulate` on its files. */

import { judgeLatency, modelledLatency } from '../../answers/objectives/latency';
import { judgingObjectives } from '../../answers/objectives/objectives';
import { judgeRestore } from '../../answers/objectives/restore';
import { simulating } from '../../answers/simulate/simulate';
import { bottleneckOf } from '../../answers/size/bottleneck';
import { countersOf, usualHorizon } from '../../answers/size/count-nodes';
import { ordersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { outOfReach } from '../../answers/size/out-of-reach';
import { judgeOrders } from '../../answers/size/size';
import { safetyQuestion } from '../../answers/survive/question';
import type { Finding } from '../../base/findings/finding';
import { localized, type Message, message, tr } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import { mapProgress, type Steps } from '../../base/steps';
import { printDuration } from '../../base/units/print';
import { analyse } from '../../check/analyse';
import type { SurviveLevel } from '../../input/cluster/survive-objective';
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import { type Description, describeCluster } from '../../model/description/describe';
import type { FailureDomain } from '../../model/description/failures/levels';
import type { Design } from '../../model/results/design-result';
import type { SizeResult } from '../../model/results/size-result';
import { roleOf } from '../../model/sizing/components';
import { chooseCluster } from '../../workspace/choose-cluster';
import type { InputFile } from '../../workspace/files';
import type { Accepted, Rejection } from './attempt';
import { type Role, roles } from './catalogue';
import { beyondPd } from './pd-limit';
import { survivalOf, type Wish } from './wish';

export interface Refused extends Pick<Rejection, 'cause' | 'reason'> {
  /** The role for which another machine may help. */
  readonly role?: Role;
  /** The least memory that the machine of `role` needs for all of its processes. */
  readonly memoryBytes?: number;
  /** True if more stores on the same kind of machine would help. */
  readonly needsStores?: boolean;
  /** The components for which `size` orders more nodes. */
  readonly short?: readonly Order[];
}

const messages = {
  finding: tr('`check` reports {code}: {problem}'),
  late: tr('{late}. It usually takes {usual}'),
  slow: tr('Its p99 is about {got}, and the goal is {wanted}'),
};

/**
 * The length of the simulation. Service is back much earlier. The repair is slow to simulate, and `size` has already
 * judged the room for it.
 */
const untilMs = 5 * 60_000;

/** Judges the files of a design. Warnings in `knownCodes`, which the cluster already had, do not refuse the design. */
export function* accept(
  files: readonly InputFile[],
  wish: Wish,
  knownCodes: ReadonlySet<string> = new Set(),
): Steps<Accepted | Refused> {
  const { language, horizon } = wish.options;
  const analysis = analyse(files, { language });
  yield;
  const chosen = chooseCluster(analysis, undefined);
  if (!chosen.ok) return { cause: 'other', reason: chosen.problem };
  const cluster = describeCluster(chosen.result, analysis.plans.get(chosen.result));
  const beyond = beyondPd(cluster.demand, horizon);
  if (beyond !== undefined) return { cause: 'load', reason: beyond };
  const restore = judgeRestore(cluster, horizon);
  if (restore?.cause === 'time') return { cause: 'restore', reason: restore.message };
  const counters = countersOf(cluster, cluster.demand);
  const problem = outOfReach(counters, cluster.demand, { month: horizon, end: 'mid' });
  if (problem !== undefined) return { cause: 'other', reason: problem };
  const needs = ordersOf(cluster, horizon);
  const { outcome, uses } = judgeOrders(cluster, needs, horizon, wish.isTrial ? [] : undefined);
  const words = { outcome, bottleneck: bottleneckOf(uses, needs) };
  const size = { needs, uses, ...rendered<Pick<SizeResult, 'outcome' | 'bottleneck'>>(words, language) };
  yield;
  const ordered = localized(() => size.outcome.headline);
  const short = size.needs.filter((need) => need.short !== null);
  if (short.length > 0) return { cause: 'other', reason: ordered, short };
  const isPdSmall = size.uses.some(
    ({ component, resource, month }) => component === 'pd' && resource === 'memory' && month !== null,
  );
  if (isPdSmall || size.needs.some(({ larger }) => larger !== null))
    return { cause: 'machine', reason: ordered, role: 'pd' };
  // No other machine fixes these conditions, so they take priority over all later reasons.
  const isStuck = outcome.conditions.some(
    ({ what, status }) => status === 'failed' && ['hot-region', 'pd-load'].includes(what),
  );
  if (isStuck) return { cause: 'other', reason: ordered };
  const repair = size.outcome.conditions.find(
    ({ what, status }) => what === 'repair' && status === 'warning',
  );
  if (repair !== undefined)
    return { cause: 'other', reason: localized(() => repair.reason ?? ''), needsStores: true };
  const slow = tooSlow(cluster);
  if (slow !== undefined) return { cause: 'p99', reason: slow };
  // `check` judges the objectives over a whole year. For a shorter horizon, the verdict of `size` counts.
  const findings = [...analysis.byFile.values()]
    .flat()
    .filter(({ code }) => horizon >= usualHorizon || code !== 'plan/objective-missed')
    // The catalogue may have only small machines. The condition `least-machines` warns about them.
    .filter(({ code }) => code !== 'resources/small-machine');
  const finding = findings.find(
    ({ severity, code }) => severity === 'error' || (severity === 'warning' && !knownCodes.has(code)),
  );
  // `survive` gives the better reason for a cluster that does not survive, but it takes longer.
  const full = fullMachine(cluster, horizon);
  if (finding?.code.startsWith('resources/')) return { ...refusalOf(finding), ...full };
  if (full !== undefined) return { cause: 'machine', reason: ordered, ...full };
  const missed = wish.isTrial ? undefined : yield* missedSurvival(cluster);
  if (missed !== undefined) return missed;
  // `check` and `size` only bound the time of a recovery, so the simulation gives the better reason.
  const simulated = wish.isTrial ? null : yield* simulateWorst(cluster, wish);
  const isRefused = simulated !== null && 'cause' in simulated;
  if (isRefused && simulated.cause === 'rto') return simulated;
  if (finding !== undefined) return refusalOf(finding);
  if (size.outcome.status === 'failed') return { cause: 'other', reason: ordered };
  return isRefused ? simulated : { files, cluster, size, simulated, findings };
}

/** Returns why the middle estimate of the latency misses `objectives.p99`, or undefined if it is met or unknown. */
export function tooSlow(cluster: Description): Message | undefined {
  const wanted = cluster.demand.subject.plan?.objectives.p99?.value.mid;
  if (wanted === undefined) return undefined;
  const { p99, use } = modelledLatency(cluster);
  if (p99 !== undefined && use !== undefined && p99.mid > wanted)
    return message(messages.slow, {
      got: printDuration(p99.mid, 'exact'),
      wanted: printDuration(wanted, 'exact'),
    });
  const judged = judgeLatency(cluster);
  return judged?.status === 'missed' ? judged.message : undefined;
}

function refusalOf({ code, message: problem }: Finding): Refused {
  const reason = message(messages.finding, { problem, code });
  if (code === 'plan/p99-too-low') return { cause: 'p99', reason };
  if (code === 'resources/regions-per-store') return { cause: 'other', reason, needsStores: true };
  if (code.startsWith('resources/')) return { cause: 'machine', reason, role: 'tikv' };
  return { cause: 'other', reason };
}

/**
 * Returns the role whose machine lacks memory, and the bytes that it needs. The search can miss this, because it
 * sizes each role alone, without processes such as monitoring on the same machine.
 */
function fullMachine(cluster: Description, month: number): Pick<Refused, 'role' | 'memoryBytes'> | undefined {
  const full = memoryBudgetsOf(cluster, month).find(({ status }) => status === 'failed');
  const role = roles.find((one) => full?.components.map(roleOf).includes(one));
  return full && role && { role, memoryBytes: full.neededBytes.mid };
}

function* missedSurvival(cluster: Description): Steps<Refused | undefined> {
  const [judged] = yield* withoutShares(
    judgingObjectives(cluster, 0, { only: ['survive'], depth: 'sample' }),
  );
  const isMissed = judged?.status === 'missed' || judged?.missing === 'places';
  return isMissed ? { cause: 'other', reason: judged.message } : undefined;
}

/** Drops the progress of `steps`, because the progress of one part says nothing about the whole search. */
function withoutShares<T>(steps: Generator<unknown, T>): Steps<T> {
  return mapProgress(steps, () => undefined);
}

/** Simulates the failure with the slowest recovery if the plan has `objectives.rto`, else that of the largest domain. */
function* simulateWorst(cluster: Description, wish: Wish): Steps<Design['simulated'] | Refused> {
  const [rto] = wish.plan.objectives.rto
    ? yield* withoutShares(judgingObjectives(cluster, 0, { only: ['rto'] }))
    : [];
  const isLate = rto !== undefined && rto.status !== 'met';
  if (isLate && rto.cause !== 'time') return { cause: 'other', reason: rto.message };
  const failure = rto?.failure ?? largestDomain(cluster, survivalOf(wish));
  if (failure === undefined) return isLate ? { cause: 'rto', reason: rto.message } : null;
  const { language } = wish.options;
  const run = yield* withoutShares(
    simulating(cluster, { fail: failure, how: 'crash', untilMs, seed: 1, language }),
  );
  if (!run.ok) return { cause: 'other', reason: run.problem };
  const { verdict, client } = run.result;
  const usualMs = client.recoveredMs?.mid;
  if (isLate) {
    if (usualMs === undefined) return { cause: 'rto', reason: rto.message };
    const usual = printDuration(usualMs);
    return { cause: 'rto', reason: message(messages.late, { late: rto.message, usual }) };
  }
  return verdict.ok && client.longestMs !== null
    ? { failure, downtimeMs: client.longestMs, usualMs: usualMs ?? client.longestMs }
    : { cause: 'other', reason: localized(() => verdict.sentence) };
}

function largestDomain(cluster: Description, { value, unit }: SurviveLevel): string | undefined {
  const asked = unit === 'nothing' ? undefined : safetyQuestion(cluster, { require: value });
  if (!asked?.ok) return undefined;
  const rest = ({ pd, tidb }: FailureDomain) => pd.length + tidb.length;
  return asked.result.domains.toSorted((a, b) => b.stores.length - a.stores.length || rest(b) - rest(a))[0]
    ?.path;
}
