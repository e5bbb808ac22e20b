/** Accepts or refuses a design, by running the checks of `size`, `survive` and `check` on its files. */

import { judgeLatency, modelledLatency } from '../../answers/objectives/latency';
import { judgingObjectives } from '../../answers/objectives/objectives';
import { judgeRestore } from '../../answers/objectives/restore';
import { bottleneckOf } from '../../answers/size/bottleneck';
import { countersOf } from '../../answers/size/count-nodes';
import { poolShortageOf } from '../../answers/size/memory/pools';
import type { Order } from '../../answers/size/order';
import { outOfReach } from '../../answers/size/out-of-reach';
import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { judgeOrders } from '../../answers/size/verdict/judge-orders';
import { unknownLocation } from '../../answers/survive/unknown-location';
import type { Finding } from '../../base/findings/finding';
import { localized, type Message, message, tr } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Steps } from '../../base/steps';
import { printDuration } from '../../base/units/print';
import { analyse } from '../../check/analyse';
import { horizonOf } from '../../input/formats/plan/period';
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import { type Description, describeCluster } from '../../model/description/describe';
import { memberRoles } from '../../model/description/failures/levels';
import { nodesByRole } from '../../model/description/failures/nodes-by-role';
import type { SizeResult } from '../../model/results/size-result';
import { roleOf } from '../../model/sizing/components';
import { chooseCluster } from '../../workspace/choose-cluster';
import type { InputFile } from '../../workspace/files';
import { agedTo } from '../../workspace/workspace';
import type { Accepted, Rejection } from './attempt';
import { type DesignRole, roles } from './catalogue';
import { pdTimestampProblem } from './pd-limit';
import type { Wish } from './wish';
import { simulatingWorst, withoutProgress } from './worst-failure';

/** The reason why a design is refused, with hints on what the search should change. */
export interface RefusedDesign extends Pick<Rejection, 'cause' | 'reason'> {
  /** The role for which another machine may help. */
  readonly role?: DesignRole;
  /** The least memory that the machine of `role` needs for all of its processes. */
  readonly memoryBytes?: number;
  /** True if more stores on the same kind of machine would help. */
  readonly needsStores?: boolean;
  /** The components for which `size` orders more nodes. */
  readonly short?: readonly Order[];
}

const messages = {
  finding: tr('`check` reports {code}: {problem}'),
  but: tr('{headline}, but {why}'),
  late: tr('{late}. It usually takes {usual}'),
  slow: tr('Its p99 is about {got}, and the goal is {wanted}'),
};

/**
 * Checks the files of a design, and returns them with their analysis, or the first reason to refuse them. `knownCodes`
 * lists the warnings that the cluster already had. They are no reason to refuse the design.
 */
export function* acceptOrRefuse(
  files: readonly InputFile[],
  wish: Wish,
  knownCodes: ReadonlySet<string> = new Set(),
): Steps<Accepted | RefusedDesign> {
  const { language, horizon } = wish.options;
  // The slow rules judge a whole year, which says nothing about a trial for fewer months.
  const analysis = analyse(files, {
    language,
    withoutSamples: wish.isTrial === true && horizon < horizonOf(wish.plan),
  });
  yield;
  const chosen = chooseCluster(analysis, undefined, 'proposed');
  if (!chosen.ok) return { cause: 'other', reason: chosen.problem };
  const described = describeCluster(
    chosen.result,
    agedTo(analysis, wish.options.today).plans.get(chosen.result),
  );
  const pdOverload = pdTimestampProblem(described.demand, horizon);
  if (pdOverload !== undefined) return { cause: 'load', reason: pdOverload };
  const restore = judgeRestore(described, horizon);
  if (restore?.cause === 'time') return { cause: 'restore', reason: restore.message };
  const counters = countersOf(described, described.demand);
  const capacityProblem = outOfReach(counters, described.demand, { month: horizon, end: 'mid' });
  if (capacityProblem !== undefined) return { cause: 'other', reason: capacityProblem };
  // A trial is a design that is only compared with others, so its objectives are not judged here.
  const orders = ordersOf(described, horizon);
  const { outcome, uses } = judgeOrders(described, orders, horizon, wish.isTrial ? [] : undefined);
  const unrendered = { outcome, bottleneck: bottleneckOf(uses, orders, described.demand.sheet) };
  const sizing = {
    needs: orders,
    uses,
    ...rendered<Pick<SizeResult, 'outcome' | 'bottleneck'>>(unrendered, language),
  };
  yield;
  const sizingHeadline = localized(() => sizing.outcome.headline);
  const short = sizing.needs.filter((need) => need.short !== null);
  if (short.length > 0) return { cause: 'other', reason: sizingHeadline, short };
  // In `uses`, `month` is set if the resource runs out. In `needs`, `larger` is set if only a larger machine would
  // help.
  const isPdSmall = sizing.uses.some(
    ({ component, resource, month }) => component === 'pd' && resource === 'memory' && month !== null,
  );
  if (isPdSmall || sizing.needs.some(({ larger }) => larger !== null))
    return { cause: 'machine', reason: sizingHeadline, role: 'pd' };
  // No choice of machines can fix a hot Region or an overloaded PD, so report those before the remaining reasons.
  const isUnfixable = outcome.conditions.some(
    ({ what, status }) => status === 'failed' && (what === 'hot-region' || what === 'pd-load'),
  );
  if (isUnfixable) return { cause: 'other', reason: sizingHeadline };
  const repairWarning = sizing.outcome.conditions.find(
    ({ what, status }) => what === 'repair' && status === 'warning',
  );
  if (repairWarning !== undefined)
    return { cause: 'other', reason: localized(() => repairWarning.reason ?? ''), needsStores: true };
  const missedLatency = latencyProblem(described);
  if (missedLatency !== undefined) return { cause: 'p99', reason: missedLatency };
  // `check` judges the objectives over a whole year. For a shorter horizon its finding is dropped, and the verdict of
  // `size` decides.
  const findings = [...analysis.byFile.values()]
    .flat()
    .filter(({ code }) => horizon >= horizonOf(wish.plan) || code !== 'plan/objective-missed')
    // The catalogue may have only small machines, so they are no reason to refuse. The verdict warns about them.
    .filter(({ code }) => code !== 'resources/small-machine' && code !== 'resources/small-disk');
  const blockingFinding = findings.find(
    ({ severity, code }) => severity === 'error' || (severity === 'warning' && !knownCodes.has(code)),
  );
  // Report a lack of resources now, before the slow survival test. Other findings wait until after the test, which
  // gives a better explanation if the cluster does not survive.
  const memoryShortage = memoryShortageOf(described, horizon);
  if (blockingFinding?.code.startsWith('resources/'))
    return { ...refusalOf(blockingFinding), ...memoryShortage };
  if (memoryShortage !== undefined) return { cause: 'machine', reason: sizingHeadline, ...memoryShortage };
  if (poolShortageOf(described, horizon) !== undefined)
    return { cause: 'machine', reason: sizingHeadline, role: 'tidb' };
  const survivalRefusal = wish.isTrial ? undefined : yield* checkSurvival(described);
  if (survivalRefusal !== undefined) return survivalRefusal;
  // A recovery that is too late is reported first, because its refusal tells the search which limit to relax.
  const recoveryRefusal = wish.isTrial ? undefined : yield* checkRecovery(described, wish);
  if (recoveryRefusal?.cause === 'rto') return recoveryRefusal;
  if (blockingFinding !== undefined) return refusalOf(blockingFinding);
  if (sizing.outcome.status === 'failed') return { cause: 'other', reason: sizingHeadline };
  return recoveryRefusal ?? { files, described, size: sizing, findings };
}

/** Returns why the middle estimate of the latency misses `objectives.p99`, or undefined if it is met or unknown. */
export function latencyProblem(described: Description): Message | undefined {
  const goalMs = described.demand.subject.plan?.objectives.p99?.value.mid;
  if (goalMs === undefined) return undefined;
  const { p99, use } = modelledLatency(described);
  if (p99 !== undefined && use !== undefined && p99.mid > goalMs)
    return message(messages.slow, {
      got: printDuration(p99.mid, 'exact'),
      wanted: printDuration(goalMs, 'exact'),
    });
  const judged = judgeLatency(described);
  return judged?.status === 'missed' ? judged.message : undefined;
}

function refusalOf({ code, message: problem }: Finding): RefusedDesign {
  const reason = message(messages.finding, { problem, code });
  if (code === 'plan/p99-too-low') return { cause: 'p99', reason };
  if (code === 'resources/regions-per-store') return { cause: 'other', reason, needsStores: true };
  if (code.startsWith('resources/')) return { cause: 'machine', reason, role: 'tikv' };
  return { cause: 'other', reason };
}

/**
 * Returns the role whose machine lacks memory, and the bytes that it needs. The search for machines can miss this,
 * because it sizes each role alone, without processes such as monitoring on the same machine.
 */
function memoryShortageOf(
  described: Description,
  month: number,
): Pick<RefusedDesign, 'role' | 'memoryBytes'> | undefined {
  const exceededBudget = memoryBudgetsOf(described, month).find(({ status }) => status === 'failed');
  const role = roles.find((candidate) => exceededBudget?.components.map(roleOf).includes(candidate));
  return exceededBudget && role && { role, memoryBytes: exceededBudget.neededBytes.mid };
}

/** Returns a refusal if the cluster misses `objectives.survive`, or if unknown locations leave that undecided. */
function* checkSurvival(described: Description): Steps<RefusedDesign | undefined> {
  const [judged] = yield* withoutProgress(
    judgingObjectives(described, 0, { only: ['survive'], depth: 'sample' }),
  );
  const isMissed = judged?.status === 'missed' || judged?.missing === 'places';
  if (!isMissed) return undefined;
  // A likely answer does not say what is missing, so the reason names the nodes whose zones are only guessed.
  const guessed = memberRoles
    .flatMap((role) => nodesByRole(described.nodes)[role])
    .filter(({ likelyDomains }) => likelyDomains);
  if (judged.likelyHolds === undefined || guessed.length === 0)
    return { cause: 'other', reason: judged.message };
  const why = unknownLocation(described, guessed);
  return { cause: 'other', reason: message(messages.but, { headline: judged.message, why }) };
}

/** Returns a refusal if the cluster misses `objectives.rto`. A recovery that is too late is simulated for its usual time. */
function* checkRecovery(described: Description, wish: Wish): Steps<RefusedDesign | undefined> {
  const [rto] = wish.plan.objectives.rto
    ? yield* withoutProgress(judgingObjectives(described, 0, { only: ['rto'] }))
    : [];
  if (rto === undefined || rto.status === 'met') return undefined;
  if (rto.cause !== 'time') return { cause: 'other', reason: rto.message };
  const { simulated } = yield* simulatingWorst(described, wish);
  const usual = simulated && printDuration(simulated.usualMs);
  return { cause: 'rto', reason: usual ? message(messages.late, { late: rto.message, usual }) : rto.message };
}
