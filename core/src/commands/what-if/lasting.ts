/** Computes the first month in which a cluster needs more nodes or reaches another capacity limit. */

import { dateAfter, monthName } from '../../answers/size/dates';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { monthsMost } from '../../model/capacity/limit/deciding';
import type { Component } from '../../model/results/resource';
import type { Capacity } from './prospects';

const far = tr('over {years} years');

/** The conditions of `size` that concern capacity. */
const ofCapacity = ['nodes', 'machines', 'memory', 'disks', 'repair'];

export interface Lasting {
  /** The first month beyond a limit: 0 is today, and Infinity means that no limit was found. Undefined if unknown. */
  readonly month: number | undefined;
  /** The month as text, such as `March 2029` or `over 8 years`. Empty if `month` is 0 or unknown. */
  readonly when: string;
  /** The role that runs short in that month, with its present count. Absent if more nodes would not help. */
  readonly nodes?: { readonly component: Component; readonly count: number };
  /** True if more nodes are needed today. */
  readonly lacksNodes?: boolean;
  /** True if the nodes are enough today and the plan states no growth. */
  readonly isEnoughToday?: boolean;
}

/**
 * Returns the first month in which the result of `size` reaches a limit. A failed or unknown capacity condition
 * overrides the growth curve.
 */
export function lastingOf({ size }: Pick<Capacity, 'size'>, language: Language): Lasting {
  const short = { month: 0, when: '' };
  if (size === null) return short;
  const { curve, outcome, uses, needs } = size;
  if (curve?.orderMonth === 0) return { ...short, lacksNodes: true };
  const conditions = outcome.conditions.filter(({ what }) => ofCapacity.includes(what));
  const failed = conditions.find(({ status }) => status === 'failed');
  if (failed !== undefined) return { ...short, lacksNodes: failed.what === 'nodes' };
  const unknown = { month: undefined, when: '' };
  if (curve === null || conditions.some(({ status }) => status === 'unknown')) return unknown;
  // The curve covers only limits that more nodes would lift. A hot Region or the PD leader may hit one earlier.
  const month = Math.min(
    curve.orderMonth ?? Number.POSITIVE_INFINITY,
    ...uses.flatMap((use) => (use.resource === 'memory' ? [] : (use.month ?? []))),
  );
  if (month === 0) return short;
  if (Number.isFinite(month)) {
    const name = monthName({ month, date: dateAfter(curve.points[0]?.date ?? undefined, month) });
    const need = needs.find(({ component }) => component === curve.component && month === curve.orderMonth);
    const nodes = need && { nodes: { component: need.component, count: need.present } };
    return { month, when: render(name, language), ...nodes };
  }
  return curve.points.length > 1
    ? { month, when: formatIn(language)(far, { years: monthsMost / 12 }) }
    : { ...unknown, isEnoughToday: conditions.every(({ status }) => status === 'ok') };
}
