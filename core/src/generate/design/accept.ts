/** Reads the files of a design back, and asks of them what `size`, `survive`, `check` and `simulate` ask. */

import { judgeSurvival } from '../../answers/objectives/failures';
import { judgeLatency, modelledLatency } from '../../answers/objectives/latency';
import { simulating } from '../../answers/simulate/simulate';
import { bottleneckOf } from '../../answers/size/bottleneck';
import { countersOf, usualHorizon } from '../../answers/size/count-nodes';
import { ordersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { outOfReach } from '../../answers/size/out-of-reach';
import { judgeOrders } from '../../answers/size/size';
import { safetyQuestion } from '../../answers/survive/question';
import { examiningSafety } from '../../answers/survive/survive';
import type { Finding } from '../../base/findings/finding';
import { localized, type Message, message, type Template } from '../../base/messages/message';
import { retelling, type Steps } from '../../base/steps';
import { printDuration } from '../../base/units/print';
import { analyse } from '../../check/analyse';
import { type Description, describeCluster } from '../../model/description/describe';
import type { FailureDomain } from '../../model/description/failures/levels';
import type { Design } from '../../model/results/design-result';
import { levelWord } from '../../model/results/names';
import { chooseCluster } from '../../workspace/choose-cluster';
import type { InputFile } from '../../workspace/files';
import type { Accepted, Found, Rejection } from './attempt';
import type { Role } from './catalogue';
import type { Wish } from './wish';

export interface Refused extends Pick<Rejection, 'cause' | 'reason'> {
  /** The role for which another machine may help. */
  readonly role?: Role;
  /** More stores of the same machine would help. */
  readonly needsStores?: boolean;
  /** What `size` orders. */
  readonly short?: readonly Order[];
}

const messages = {
  finding: { en: '`check` reports {code}: {problem}', 'zh-cn': '`check` 报告 {code}：{problem}' },
  slow: {
    en: 'Its p99 is about {got}, and the goal is {wanted}',
    'zh-cn': 'p99 约为 {got}，而目标为 {wanted}',
  },
  late: {
    en: 'If {failure} fails, recovery takes up to {got}, and the goal is {wanted}',
    'zh-cn': '若 {failure} 故障，恢复最长需要 {got}，而目标为 {wanted}',
  },
} satisfies Record<string, Template>;

/** Service is back long before. The repair would take most of the work, and `size` has judged the room for it. */
const untilMs = 5 * 60_000;

/** `knownCodes`: of the warnings that the cluster had before. They refuse nothing. */
export function* accept(
  files: readonly InputFile[],
  wish: Wish,
  knownCodes: ReadonlySet<string> = new Set(),
): Steps<Accepted | Refused> {
  const { language, horizon = usualHorizon } = wish.options;
  const analysis = analyse(files, { language });
  yield;
  const chosen = chooseCluster(analysis, undefined);
  if (!chosen.ok) return { cause: 'other', reason: chosen.problem };
  const cluster = describeCluster(chosen.result, analysis.plans.get(chosen.result));
  const counters = countersOf(cluster, cluster.demand);
  const problem = outOfReach(counters, cluster.demand, { month: horizon, end: 'mid' });
  if (problem !== undefined) return { cause: 'other', reason: problem };
  const needs = ordersOf(cluster, horizon, cluster.demand, counters);
  const { outcome, uses } = judgeOrders(cluster, needs, horizon, language, wish.isTrial ? [] : undefined);
  const size = { outcome, needs, uses, bottleneck: bottleneckOf(uses, language) };
  yield;
  const ordered = localized(() => size.outcome.headline);
  const short = size.needs.filter((need) => need.short !== null);
  if (short.length > 0) return { cause: 'other', reason: ordered, short };
  const isPdSmall = size.uses.some(
    ({ component, resource, month }) => component === 'pd' && resource === 'memory' && month !== null,
  );
  if (isPdSmall || size.needs.some(({ larger }) => larger !== null))
    return { cause: 'machine', reason: ordered, role: 'pd' };
  const slow = tooSlow(cluster);
  if (slow !== undefined) return { cause: 'p99', reason: slow };
  const findings = [...analysis.byFile.values()].flat();
  const finding = findings.find(
    ({ severity, code }) => severity === 'error' || (severity === 'warning' && !knownCodes.has(code)),
  );
  // `survive` gives the better reason for a cluster that does not survive, but it takes longer.
  if (finding?.code.startsWith('resources/')) return refusalOf(finding);
  const failures = wish.isTrial ? [] : yield* failuresToSimulate(cluster);
  if ('cause' in failures) return failures;
  if (finding !== undefined) return refusalOf(finding);
  if (size.outcome.status === 'failed') return { cause: 'other', reason: ordered };
  const simulated = yield* simulateWorst(cluster, failures, wish);
  return simulated !== null && 'cause' in simulated
    ? simulated
    : { files, cluster, size, simulated, findings };
}

/** Accepts the design of a trial in full. Undefined where it is refused then. */
export function* confirm(found: Found, wish: Wish): Steps<Found | undefined> {
  const verdict = yield* accept(found.files, wish, new Set(found.findings.map(({ code }) => code)));
  if ('cause' in verdict) return undefined;
  return { ...found, ...verdict, design: { ...found.design, simulated: verdict.simulated } };
}

/** Why the middle figure of the latency misses `objectives.p99`. Undefined where it does not, or is not known. */
export function tooSlow(cluster: Description): Message | undefined {
  const wanted = cluster.demand.subject.plan?.objectives.p99?.value.mid;
  if (wanted === undefined) return undefined;
  const { p99, use } = modelledLatency(cluster);
  if (p99 !== undefined && use !== undefined && p99.mid > wanted)
    return message(messages.slow, { got: printDuration(p99.mid), wanted: printDuration(wanted) });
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

/** Where any one domain may fail: the one with the most nodes, and with `objectives.rto` one of each kind. */
function* failuresToSimulate(cluster: Description): Steps<readonly string[] | Refused> {
  const { survive, rto } = cluster.demand.subject.plan?.objectives ?? {};
  const level = survive?.value ?? 'host';
  if (level.toLowerCase() === 'none') return [];
  const asked = safetyQuestion(cluster, { require: level });
  if (!asked.ok) return { cause: 'other', reason: asked.problem };
  const safety = yield* withoutShares(examiningSafety(cluster, asked.result));
  const judged = judgeSurvival(safety, levelWord(level));
  if (judged.status !== 'met') return { cause: 'other', reason: judged.message };
  const rest = ({ pd, tidb }: FailureDomain) => pd.length + tidb.length;
  const [largest] = asked.result.domains.toSorted(
    (a, b) => b.stores.length - a.stores.length || rest(b) - rest(a),
  );
  return [...new Set([...(largest ? [largest.path] : []), ...(rto === undefined ? [] : safety.examples)])];
}

/** How far a part is says nothing of the whole search. */
function withoutShares<T>(steps: Steps<T>): Steps<T> {
  return retelling(steps, () => undefined);
}

function* simulateWorst(
  cluster: Description,
  failures: readonly string[],
  { plan, options: { language } }: Wish,
): Steps<Design['simulated'] | Refused> {
  let worst: Design['simulated'] = null;
  for (const failure of failures) {
    const run = yield* withoutShares(
      simulating(cluster, { fail: failure, how: 'crash', untilMs, seed: 1, language }),
    );
    if (!run.ok) return { cause: 'other', reason: run.problem };
    const { verdict, client } = run.result;
    if (!verdict.ok || client.longestMs === null)
      return { cause: 'other', reason: localized(() => verdict.sentence) };
    if (worst === null || client.longestMs > worst.downtimeMs)
      worst = { failure, downtimeMs: client.longestMs };
  }
  const wanted = plan.objectives.rto?.value.mid;
  if (worst === null || wanted === undefined || worst.downtimeMs <= wanted) return worst;
  const args = {
    failure: worst.failure,
    got: printDuration(worst.downtimeMs),
    wanted: printDuration(wanted),
  };
  return { cause: 'rto', reason: message(messages.late, args) };
}
