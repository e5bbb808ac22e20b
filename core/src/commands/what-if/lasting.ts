/**
 * Computes how long a cluster lasts: the first month in which it needs more nodes or reaches another capacity limit.
 * The input is the result of the `size` command, whose `curve` is the use of the limiting resource over the months.
 */

import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { maxLimitSearchMonths } from '../../model/capacity/limit/deciding';
import type { ConditionName } from '../../model/results/outcome';
import type { Component } from '../../model/results/resource';
import { deadlineName } from '../../model/results/size/dates';
import type { QuickSizeResult } from '../../model/results/size-result';

const overYears = tr('over {years} years');

/** The names of the conditions in the verdict without which no date can be given. */
const datedConditions: readonly ConditionName[] = ['nodes', 'machines', 'memory', 'disks', 'repair'];

export interface Lasting {
  /** The first month beyond a limit: 0 is today, and Infinity means that no limit was found. Undefined if unknown. */
  readonly month: number | undefined;
  /** The days until the last day within all limits. Present if `month` is after today and finite. */
  readonly daysLeft?: number;
  /** That day as text, rounded down, such as `March 2029` or `over 8 years`. Empty if `month` is 0 or unknown. */
  readonly when: string;
  /** The component that runs short in that month, with its present count. Absent if more nodes would not help. */
  readonly nodes?: { readonly component: Component; readonly count: number };
  /** True if more nodes are needed today. */
  readonly lacksNodes?: boolean;
  /** True if the nodes are enough today and the plan states no growth. */
  readonly isEnoughToday?: boolean;
}

/** Returns how long the cluster lasts. A failed or unknown capacity condition takes priority over the curve. */
export function lastingOf({ size }: { readonly size: QuickSizeResult }, language: Language): Lasting {
  const shortToday = { month: 0, when: '' };
  const { curve, outcome, uses, needs } = size;
  // `curve.month` is the first month that needs more nodes.
  if (curve?.month === 0) return { ...shortToday, lacksNodes: true };
  const conditions = outcome.conditions.filter(({ what }) => datedConditions.includes(what));
  const failed = conditions.find(({ status }) => status === 'failed');
  if (failed !== undefined) return { ...shortToday, lacksNodes: failed.what === 'nodes' };
  const unknown = { month: undefined, when: '' };
  if (curve === null || conditions.some(({ status }) => status === 'unknown')) return unknown;
  // The curve covers only the limits that more nodes would lift. `uses` has the other limits too, such as those of a
  // hot Region or of the PD leader, which may be reached earlier.
  const lastingUses = uses.filter(({ resource }) => resource !== 'memory');
  const month = Math.min(
    curve.month ?? Number.POSITIVE_INFINITY,
    ...needs.flatMap(({ short }) => short?.month ?? []),
    ...lastingUses.flatMap((use) => use.month ?? []),
  );
  if (month === 0) return shortToday;
  const format = formatIn(language);
  if (Number.isFinite(month)) {
    const daysLeft = Math.min(
      ...[curve, ...needs.flatMap(({ short }) => short ?? []), ...lastingUses].flatMap(
        (limit) => limit.daysLeft ?? [],
      ),
    );
    const need = needs.find(({ component }) => component === curve.component && month === curve.month);
    const nodes = need && { nodes: { component: need.component, count: need.present } };
    return { month, daysLeft, when: render(deadlineName(daysLeft, size.today), language), ...nodes };
  }
  // No limit is reached. A curve of one point means that the plan states no growth, so no duration is known.
  return curve.points.length > 1
    ? { month, when: format(overYears, { years: maxLimitSearchMonths / 12 }) }
    : { ...unknown, isEnoughToday: conditions.every(({ status }) => status === 'ok') };
}
