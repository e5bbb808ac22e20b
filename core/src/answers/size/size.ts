/** Answers `size`: computes what a workload needs of a cluster, and what the cluster has. */

import { type Language, localized, type Message, withoutRepeats } from '../../base/messages/message';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { toEnd } from '../../base/steps';
import { otherProfile } from '../../engines/formula/catalogue';
import type { GivenValue } from '../../engines/formula/sheet';
import { currencyOf } from '../../input/formats/plan/plan';
import { budgetsOf, mergedBudgets } from '../../model/budgets/budgets';
import { observedMemory } from '../../model/budgets/memory/observed';
import { cpuSkew, usesOf } from '../../model/budgets/uses';
import { durationInputs, durationsOf } from '../../model/capacity/durations';
import { hotDataInputs } from '../../model/capacity/hot-data';
import type { Description } from '../../model/description/describe';
import { formatOutcome } from '../../model/results/outcome';
import type { SizeResult } from '../../model/results/size-result';
import { sources } from '../../model/sizing/assumptions';
import { billedMonthInputs } from '../../model/sizing/billed-month';
import type { Demand } from '../../model/sizing/demand';
import { demandOf } from '../../model/sizing/demand';
import { value } from '../../model/sizing/given';
import { speedNotes } from '../conditions/disk-speed';
import { withOutageFirst } from '../judge/outage-first';
import { judgedOutcome } from '../objectives/judgement';
import { judgeLatency } from '../objectives/latency';
import { judgingObjectives } from '../objectives/objectives';
import { additionsOf } from './additions';
import { assumptionsOf } from './assumption-list';
import { billOf, totalOf } from './bill';
import { bottleneckOf } from './bottleneck';
import { countedInputs, countersOf, usualHorizon } from './count-nodes';
import { capacityFigures, presentFigures } from './figures/capacity';
import { figureContextOf } from './figures/figure';
import { cacheFigures, memoryFigures } from './figures/memory';
import { figuresOf } from './figures/rows';
import { spaceFigures } from './figures/space';
import { tableFigures } from './figures/tables';
import { forecastOf, growthOf } from './growth';
import { headroomOf } from './headroom';
import { lastsOf, safeCountsOf, withLasting } from './lasting';
import { limitCurve } from './limit-curve';
import { costOf, machineInputs } from './machines';
import { measureNext } from './measure-next';
import { needOf, ordersOf } from './needs';
import type { Order } from './order';
import { isEnough, orderSentence } from './order';
import { outOfReach } from './out-of-reach';
import { monthsAhead, sizeChecks, sizeOutcome, speedMonths } from './outcome';
import { diskOrderMessages, smallFirstDiskNotes, unknownDiskNotes } from './verdict/disks';
import { sizeLossChecks } from './verdict/losses';
import type { Step } from './verdict/order-headline';

export interface SizeOptions {
  readonly language: Language;

  /** The number of months to look ahead. The default is 12. */
  readonly horizon?: number | undefined;
  /** Today's date, such as `2027-06-30`. Without it, the answer has no dates. */
  readonly today?: string | undefined;
}

/** Computes the figures with their assumptions. Returns a problem if no count is enough. */
function computeFigures(described: Description, options: SizeOptions) {
  const { language, horizon = usualHorizon } = options;
  const { demand } = described;
  const { subject } = demand;
  const other = otherProfile(subject.profile);
  const { counters, orders, sheet } = countedSheet(described, demand, horizon);
  const problem = outOfReach(counters, demand, { month: horizon, end: 'mid' });
  if (problem !== undefined) return { ok: false, problem } as const;
  const capped = outOfReach(counters, demand, { month: horizon, end: 'high' });
  const second = countedSheet(described, demandOf(subject, other), horizon);
  const context = figureContextOf(described, language);

  const own = [
    ...figuresOf(context, sheet, ''),
    ...presentFigures(context),
    ...capacityFigures(context),
    ...cacheFigures(context),
    ...memoryFigures(context, horizon),
    ...tableFigures(context),
    ...spaceFigures(context, horizon),
  ];
  const figures = [...own, ...figuresOf(context, second.sheet, `@${other}`)];
  const assumptions = [
    ...sizeAssumptions(described, horizon, sheet),
    ...(capped === undefined ? [] : [capped]),
  ];
  const growth = growthOf(described, options.today);
  return { ok: true, counters, orders, sheet, context, figures, assumptions, growth } as const;
}

export type SizeFigures = Pick<SizeResult, 'figures' | 'growth' | 'assumptions'>;

/** Returns only the figures, growth and assumptions of `sizeCluster`, for a hover. It judges no failure and no future. */
export function sizeFigures(described: Description, options: SizeOptions): Result<SizeFigures> {
  const found = computeFigures(described, options);
  if (!found.ok) return found;

  const words = { growth: found.growth, assumptions: withoutRepeats(found.assumptions) };
  return {
    ok: true,
    result: { figures: found.figures, ...rendered<Omit<SizeFigures, 'figures'>>(words, options.language) },
  };
}

/** Sizes one cluster, or returns a problem if no count is enough. Without a plan it reports only capacities and counts. */
export function sizeCluster(described: Description, options: SizeOptions): Result<SizeResult> {
  const found = computeFigures(described, options);
  if (!found.ok) return found;
  const { counters, orders, sheet, context, figures, assumptions, growth } = found;
  const { language, today, horizon = usualHorizon } = options;
  const { subject } = described.demand;
  const { cluster, profile } = subject;
  const safeCounts = safeCountsOf(described, orders, horizon);
  const needs = orders.map((order, at) => ({
    ...needOf(order, counters, horizon, today),
    safeCount: safeCounts[at]?.safe ?? order.count.mid,
    costPerMonth: costOf(order.component, subject, orders),
  }));
  const latency = judgeLatency(described);
  const additions = additionsOf(needs, subject, today);
  const { outcome, uses, objectives } = judgeOrders(described, needs, horizon, undefined, additions);
  const missed = objectives.find(({ status, objective }) => status === 'missed' && objective !== 'p99');
  const notes = [
    ...smallFirstDiskNotes(cluster),
    ...unknownDiskNotes(described, horizon),
    ...speedNotes(described, speedMonths(needs, horizon)),
  ];
  const bill = billOf(described, horizon);
  const result: Unrendered<SizeResult> = {
    schema: 'regionwise/size/1',
    outcome: withLasting(outcome, described, orders, horizon),
    cluster: cluster.name,
    path: cluster.path,
    profile,
    answer: missed
      ? missed.message
      : orderSentence(needs, {
          uses,
          disks: diskOrderMessages(described, horizon),
          months: monthsAhead(described, horizon),
          families: context.families,
          today,
        }),
    needs,
    lasts: lastsOf(described, orders, horizon),
    bill,
    ...(currencyOf(subject.plan) !== 'USD' && { currency: currencyOf(subject.plan) }),
    costPerMonth: bill.length === 0 ? null : totalOf(bill),
    additions,
    measureNext: measureNext(described, needs, horizon),
    bottleneck: bottleneckOf(uses, needs, today),
    uses,
    latency:
      latency === undefined
        ? null
        : localized((own) => formatOutcome(rendered(judgedOutcome(latency, 'p99'), own))),
    budgets: mergedBudgets(budgetsOf(described, horizon)),
    budgetsToday: mergedBudgets(budgetsOf(described, 0)),
    memoryUse: observedMemory(described).map(({ at: _, seenBytes: __, isRisk: ___, ...use }) => use),
    headroom: headroomOf(described),
    durations: durationsOf(described, horizon),
    figures: [],
    growth,
    forecast: forecastOf(subject, sheet, growth),
    curve: limitCurve(described, counters, needs, { horizon, today }),
    ...(notes.length === 0 ? {} : { notes }),
    assumptions: withoutRepeats(assumptions),
  };
  // The figures are already in `language`, and rendering all their derivations again would be slow.
  return {
    ok: true,
    result: { ...rendered<SizeResult>(withOutageFirst(result, described), language), figures },
  };
}

/** Returns the assumptions behind the figures of `size`. */
export function sizeAssumptions(
  described: Description,
  horizon: number,
  sheet = countedSheet(described, described.demand, horizon).sheet,
): Message[] {
  return [...assumptionsOf(described, sheet), ...described.demand.assumptions];
}

/** Returns the verdict of `size` for these orders and the objectives in `names`. It computes no range and no figure. */
export function judgeOrders(
  described: Description,
  needs: readonly Order[],
  horizon: number,
  names: readonly ('survive' | 'rpo' | 'p99' | 'restore')[] = ['survive', 'rpo', 'p99', 'restore'],
  steps?: readonly Step[],
) {
  const { plan } = described.demand.subject;
  const uses = usesOf(described, horizon);
  // An order provides the headline whatever else is missed. A slow restore is still judged, as the order may not fix
  // it.
  const only = names.filter(
    (name) => plan?.objectives[name] && (isEnough(needs) !== false || name === 'restore'),
  );
  const addsStores = needs.some(({ component, short }) => component === 'tikv' && short !== null);
  const objectives = toEnd(judgingObjectives(described, horizon, { only, depth: 'sample' })).filter(
    ({ objective, cause }) => !(objective === 'restore' && addsStores && cause === 'capacity'),
  );
  const losses = sizeLossChecks(described, horizon);
  const checks = sizeChecks(described, { needs, uses, horizon, steps }, objectives, losses);
  return { outcome: sizeOutcome(described, checks, horizon), uses, objectives };
}

/** Returns the formulas of a demand with the counts, the machines and their prices filled in. */
function countedSheet(cluster: Description, demand: Demand, horizon: number) {
  const { subject, sheet } = demand;
  const counters = countersOf(cluster, demand);
  const orders = ordersOf(cluster, horizon, demand, counters);
  const given: [string, GivenValue][] = [
    ...countedInputs(cluster, demand, counters, horizon),
    ...machineInputs(subject, orders),
    ...hotDataInputs(cluster),
    ...durationInputs(cluster, demand, horizon),
    ...billedMonthInputs(demand, horizon),
    ['cpu_skew', value(cpuSkew(cluster, demand), sources.topology)],
  ];
  return { counters, orders, sheet: sheet.with(given) };
}
