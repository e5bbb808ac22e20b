/** Builds the edits that keep a plan's measurements (`observed`) true when the cluster or its workload changes. */

import { replaceScalar, setPath } from '../base/text/edit/edit';
import type { Edit, YamlNode } from '../base/text/tree/node';
import { asMap, asSequence, find, mapAt, resolve } from '../base/text/tree/walk';
import { numberPattern } from '../base/units/exact';
import { parseQuantity } from '../base/units/parse-quantity';
import { type MeasuredRole, measuredRoles, measuresRole, type Observed } from '../input/formats/plan/plan';
import type { Description } from '../model/description/describe';
import { coresOf } from '../model/sizing/core-pools';
import { measurableNodes } from '../model/sizing/measured/measured-on';
import { withData } from '../model/sizing/scaled';
import { fillSheet } from '../model/sizing/sheet';

/** The measurements that follow the amount of data or the QPS. */
export type ScaledKey = keyof Pick<Observed, 'storeUsed' | 'regions' | 'ingest' | 'cacheHitRate'>;

/** What is about to change, apart from the numbers of nodes: the cores of a role, or the copies of a Region. */
type Changing = MeasuredRole | 'replicas';

/**
 * Returns the edits that record on which nodes the plan's measurements were made, so that they stay true when the
 * cluster changes. They write `observed.nodes`. They write `observed.cores` and `observed.replicas` only if those would
 * not follow from the changed files. A key that the plan has is kept.
 */
export function recordMeasuredOn({ demand }: Description, changing: readonly Changing[] = []): Edit[] {
  const { cluster, plan, measuredOn, replicas } = demand.subject;
  const observed = mapAt(plan?.root, 'observed');
  if (plan === undefined || observed === undefined) return [];
  const byRole = (key: 'nodes' | 'cores', figureOf: (role: MeasuredRole) => number | undefined) => {
    const figures = measuredRoles.flatMap((role) => {
      const figure = plan.observed[key]?.[role] === undefined ? figureOf(role) : undefined;
      return figure ? [[role, Number(figure.toPrecision(6))] as const] : [];
    });
    if (mapAt(observed, key)?.pairs.length)
      return figures.flatMap(([role, figure]) => setPath(observed, [key, role], figure));
    return figures.length === 0 ? [] : setPath(observed, [key], Object.fromEntries(figures));
  };
  const needsCores = (role: MeasuredRole) =>
    plan.observed[`${role}Cpu`] !== undefined &&
    (changing.includes(role) || new Set(coresOf(measurableNodes(cluster, role))).size > 1);
  // New stores may add the copies that too few stores, or `isolation-level`, did not allow.
  const needsReplicas =
    measuresRole(plan, 'tikv') &&
    plan.observed.replicas === undefined &&
    (changing.includes('replicas') || measuredOn.copies < replicas);
  return [
    ...byRole('nodes', (role) => (measuresRole(plan, role) ? measuredOn[role].count : undefined)),
    ...byRole('cores', (role) => (needsCores(role) ? measuredOn[role].cores : undefined)),
    ...(needsReplicas ? setPath(observed, ['replicas'], Number(measuredOn.copies.toPrecision(6))) : []),
    ...recordMeasuredCaches({ demand }),
  ];
}

/** Returns the edit that records with which block caches the hit rate was measured, unless the plan has that. */
export function recordMeasuredCaches({ demand }: Pick<Description, 'demand'>): readonly Edit[] {
  const { plan, measuredOn } = demand.subject;
  const observed = mapAt(plan?.root, 'observed');
  return observed && measuredOn.cacheBytes && plan?.observed.blockCaches === undefined
    ? setPath(observed, ['blockCaches'], `${Number((measuredOn.cacheBytes / 2 ** 30).toPrecision(6))} GiB`)
    : [];
}

/** Returns the factor by which the measured hit rate changes if the same caches serve `factor` times the data. */
export function hitRateFactor({ demand: { subject, sheet } }: Description, factor: number): number {
  const measured = { ...subject, blockCacheBytes: subject.measuredOn.cacheBytes ?? subject.blockCacheBytes };
  const scaled = withData({ subject: measured, sheet }, factor * (sheet.value('data')?.mid ?? 0));
  const hits = subject.plan?.observed.cacheHitRate?.value;
  const misses = fillSheet(scaled, subject.profile).sheet.value('miss_share')?.mid;
  return hits?.mid && misses !== undefined ? Math.min((1 - misses) / hits.mid, 1 / hits.high) : 1;
}

/**
 * Returns edits that multiply a measurement and both ends of its range. Empty if the plan lacks the measurement. A used
 * share of the disks is rewritten in bytes, because it would mean another amount on other disks.
 */
export function scaleObserved({ demand }: Description, key: ScaledKey, factor: number): readonly Edit[] {
  const { plan, measuredOn } = demand.subject;
  const stated = plan?.observed[key]?.value;
  if (stated === undefined) return [];
  const diskBytes = key === 'storeUsed' && stated.dimension === 'share' && measuredOn.diskBytes;
  const spell = (text: string) => {
    const figure = parseQuantity(text, stated.dimension);
    if (!figure.ok) return text;
    return diskBytes ? `${(figure.value.mid * diskBytes) / measuredOn.tikv.count / 1e9} GB` : figure.spelling;
  };
  return scaleNumbers(find(asMap(find(plan?.root, 'observed')?.value), key)?.value, factor, spell);
}

/**
 * Returns edits that scale each number in a YAML value. Numbers are rounded down to four digits, so that rounding
 * never takes a cluster over a limit. `spell` gives a figure the spelling in which it is scaled.
 */
function scaleNumbers(
  source: YamlNode | undefined,
  factor: number,
  spell: (text: string) => string,
): readonly Edit[] {
  const node = resolve(source);
  if (node?.kind !== 'scalar') {
    const children = asSequence(node)?.items ?? asMap(node)?.pairs.map(({ value }) => value) ?? [];
    return children.flatMap((child) => scaleNumbers(child, factor, spell));
  }
  const text = spell(node.text).replace(new RegExp(numberPattern.source), (digits) => {
    const value = Number(digits.replace(/[_,]/g, '')) * factor;
    // The place value of the fourth significant digit, such as 10 for 12345.
    const lastDigitUnit = 10 ** (Math.floor(Math.log10(value)) - 3);
    return value > 0
      ? String(Number((Math.floor(value / lastDigitUnit + 1e-9) * lastDigitUnit).toPrecision(4)))
      : digits;
  });
  return node.style === 'plain' ? [{ at: source ?? node, newText: text }] : replaceScalar(node, text);
}
