/**
 * Computes the verdict of the `size` command, its budgets (which are drawn as bars), and the curve of the tightest
 * resource. The computation is fast enough to follow a slider of *What if*.
 */

import type { Language } from '../../base/messages/message';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import { type Steps, toEnd } from '../../base/steps';
import { budgetsOf, mergedBudgets } from '../../model/budgets/budgets';
import { memoryUseOf } from '../../model/budgets/memory/observed';
import { hotDataInputs } from '../../model/capacity/hot-data';
import type { Description } from '../../model/description/describe';
import type { QuickSizeResult } from '../../model/results/size-result';
import { dataUnitOf } from '../../model/sizing/data-unit';
import { storageGrowthOf } from '../../model/sizing/forecast/growing';
import { lacksDataAndQueries } from '../../model/sizing/subject';
import { unreadForCounts, withUnread } from '../conditions/unread';
import { judgingWantedLosses } from '../judge/losses';
import { withOutageFirst } from '../judge/outage-first';
import { countersOf } from './count-nodes';
import { withShownHeadline } from './disk-contents/headline';
import { figureContextOf } from './figures/figure';
import { storageFiguresWith } from './figures/storage';
import { holdingsOf } from './holds/holdings';
import { holdsOf } from './holds/holds';
import { type CurveOptions, limitCurve } from './limit-curve';
import { expectedOf } from './schedule/expected';
import { periodOf } from './schedule/period';
import { firstStepsOf } from './schedule/steps';
import { findingOrders } from './verdict/accepted-orders';
import { judgeOrders } from './verdict/judge-orders';

/** Matches the figures on caches that are shown below the bars. None of them depends on a node count. */
const quickFigureNames = /^memory\.cacheShare$|^tiflash\.hotCacheShare$/;

interface QuickSizeOptions extends Omit<CurveOptions, 'horizon'> {
  readonly language: Language;
  readonly horizon?: number | undefined;
}

/**
 * Returns a subset of the result of `sizeCluster`. It leaves out what needs further searches:
 * the ranges of the counts and of the figures, the counts of the other profile, and what to measure next.
 */
export function quickSize(described: Description, options: QuickSizeOptions): QuickSizeResult {
  return toEnd(quickSizing(described, options));
}

/** Works like `quickSize`, in steps, so that the language server can turn to a newer request. */
export function* quickSizing(described: Description, options: QuickSizeOptions): Steps<QuickSizeResult> {
  return yield* sizing(described, options, withShownHeadline);
}

/** Works like `quickSize` for a trial whose headline is never shown, so a tick needs no sampled futures. */
export function trialSize(described: Description, options: QuickSizeOptions): QuickSizeResult {
  return toEnd(sizing(described, options, (outcome) => outcome));
}

function* sizing(
  described: Description,
  options: QuickSizeOptions,
  reword: typeof withShownHeadline,
): Steps<QuickSizeResult> {
  const { language } = options;
  const { horizon, today } = periodOf(described, options);
  const { demand } = described;
  const counters = countersOf(described, demand);
  const orders = yield* findingOrders(described, horizon);
  yield;
  const steps = firstStepsOf(described, orders, horizon);
  yield;
  yield* judgingWantedLosses(described, 'sample');
  // Passing `undefined` for the objectives means that all of them are judged.
  const { outcome, uses } = judgeOrders(described, orders, horizon, undefined, { steps, today });
  yield;
  const { profile, plan } = demand.subject;
  const unread = unreadForCounts(plan);
  const context = figureContextOf(described, language);
  const mainSheet = demand.sheet.with(hotDataInputs(described)).withoutRanges();
  const expected = expectedOf(demand, orders);
  const result: Unrendered<QuickSizeResult> = {
    outcome: withUnread(reword(outcome, described, orders, horizon), plan),
    ...(unread && { unread }),
    ...(today && { today }),
    ...(expected && { expected }),
    dataUnit: dataUnitOf(demand),
    dataGrowth: demand.growing.data(horizon, 'mid'),
    storageGrowth: storageGrowthOf(demand, horizon),
    profile,
    uses,
    memoryUse: memoryUseOf(described),
    ...(lacksDataAndQueries(demand.subject) && {
      holdings: holdingsOf(described),
      holds: holdsOf(described),
    }),
    needs: orders.map(
      ({
        component,
        each,
        present,
        because,
        short,
        outOfService,
        costsQuorum,
        isEstimated,
        fewerFillDisk,
        count: { mid },
      }) => ({
        component,
        each,
        present,
        because,
        short,
        ...(outOfService && { outOfService }),
        ...(costsQuorum && { costsQuorum }),
        ...(isEstimated && { isEstimated }),
        ...(fewerFillDisk && { fewerFillDisk }),
        count: { mid },
        byMonth: [{ month: horizon, count: mid }],
      }),
    ),
    budgets: mergedBudgets(budgetsOf(described, horizon)),
    budgetsToday: mergedBudgets(budgetsOf(described, 0)),
    figures: storageFiguresWith(context, mainSheet, quickFigureNames),
    curve: unread ? null : yield* limitCurve(described, counters, orders, { ...options, horizon, today }),
  };
  return rendered(withOutageFirst(result, described), language);
}
