/** Builds the edits that keep a plan's measurements (`observed`) true when the cluster or its workload changes. */

import { groupBy } from '../base/collections/maps';
import { replaceScalar, setPath } from '../base/text/edit/edit';
import type { Edit, MapNode, YamlNode } from '../base/text/tree/node';
import { asMap, asSequence, find, mapAt, resolve } from '../base/text/tree/walk';
import type { DimensionName } from '../base/units/dimension';
import { numberPattern } from '../base/units/exact';
import { parseQuantity } from '../base/units/parse-quantity';
import type { DataChange } from '../input/cluster/cluster';
import { type MeasuredRole, measuredRoles, measuresRole, type Observed } from '../input/formats/plan/plan';
import type { Description } from '../model/description/describe';
import { coresOf } from '../model/sizing/core-pools';
import { measurableNodes } from '../model/sizing/measured/measured-on';
import { withData } from '../model/sizing/scaled';
import { fillSheet } from '../model/sizing/sheet';
import type { Subject } from '../model/sizing/subject';

/** The measurements that follow the amount of data or the QPS. */
export type ScaledKey = keyof Pick<Observed, 'storeUsed' | 'regions' | 'ingest' | 'cacheHitRate'>;

/** A key of `observed` that says on what the measurements were made, with its value. */
type Recorded = readonly [path: readonly [string, ...MeasuredRole[]], value: number | string];

/**
 * Returns the keys that the plan of `after` needs so that its measurements give the same totals as on `today`'s nodes.
 * Without `after`, nodes are about to be added. With `getsUsedSpace`, the plan is about to get that measurement.
 */
function recordsOf(today: Subject, after?: Subject, getsUsedSpace = false): Recorded[] {
  const [was, now] = [today.measuredOn, after?.measuredOn];
  const { plan } = after ?? today;
  const { observed = {} } = plan ?? {};
  const rounded = (value: number) => Number(value.toPrecision(6));
  const roles = measuredRoles.filter(
    (role) => measuresRole(plan, role) || (role === 'tikv' && getsUsedSpace),
  );
  const nodesIn = ({ cluster }: Subject, role: MeasuredRole) => measurableNodes(cluster, role);
  // New stores may add the copies that too few stores, or `isolation-level`, did not allow.
  const copiesChange = now ? differs(was.copies, now.copies) : was.copies < today.replicas;
  const nodes = roles.flatMap((role): Recorded[] => {
    const { count } = was[role];
    const stays =
      !(now && copiesChange) &&
      after?.measuredOn[role].count === count &&
      nodesIn(after, role).length === nodesIn(today, role).length;
    return count === 0 || stays || observed.nodes?.[role] ? [] : [[['nodes', role], count]];
  });
  const cores = roles.flatMap((role): Recorded[] => {
    const { count, cores: total } = was[role];
    if (!total || !observed[`${role}Cpu`] || observed.cores?.[role]) return [];
    const changes = now
      ? differs(total / count, (now[role].cores ?? 0) / now[role].count)
      : new Set(coresOf(nodesIn(today, role))).size > 1;
    return changes ? [[['cores', role], rounded(total)]] : [];
  });
  const records = [...nodes, ...cores];
  if (roles.includes('tikv') && !observed.replicas && copiesChange)
    records.push([['replicas'], rounded(was.copies)]);
  if (was.cacheBytes && !observed.blockCaches && differs(was.cacheBytes, now?.cacheBytes ?? 0))
    records.push([['blockCaches'], `${rounded(was.cacheBytes / 2 ** 30)} GiB`]);
  if (observed.qps === undefined && today.plan?.observed.qps?.origin === 'derived')
    records.push([['qps'], today.plan.observed.qps.value.mid]);
  return records;
}

function differs(one: number, other: number): boolean {
  return !(Math.abs(one - other) <= 1e-6 * one);
}

/** Returns the edits that record on which nodes the plan's measurements were made, so that nodes can be added. */
export function recordMeasuredOn({ demand: { subject } }: Description): Edit[] {
  const observed = mapAt(subject.plan?.root, 'observed');
  return observed === undefined ? [] : editsOf(observed, recordsOf(subject));
}

function editsOf(observed: MapNode, records: readonly Recorded[]): Edit[] {
  return [...groupBy(records, ([[key]]) => key)].flatMap(([key, ofKey]) =>
    ofKey[0][0].length === 1 || mapAt(observed, key)?.pairs.length
      ? ofKey.flatMap(([path, value]) => setPath(observed, path, value))
      : setPath(observed, [key], Object.fromEntries(ofKey.map(([[, role], value]) => [role, value]))),
  );
}

/**
 * Returns the changes with which the files of `after` have the totals that were measured `today`: bytes, and cores at a
 * QPS. There are none if the files give those already.
 */
export function keptTotals(today: Description, after: Description, getsUsedSpace = false) {
  const [was, now] = [today.demand.subject, after.demand.subject];
  const [diskBytes, newDiskBytes] = [diskBytesOf(was), diskBytesOf(now)];
  const isShare = now.plan?.observed.storeUsed?.value.dimension === 'share';
  const records = recordsOf(was, now, getsUsedSpace);
  const observed = mapAt(now.plan?.root, 'observed');
  return {
    edits: [
      ...(isShare && differs(diskBytes, newDiskBytes) && diskBytes
        ? scaleObserved(after, 'storeUsed', 1, diskBytes)
        : []),
      ...(observed?.pairs.length ? editsOf(observed, records) : []),
    ],
    entries: observed?.pairs.length
      ? []
      : records.map(([path, value]) => ({ path: ['observed', ...path], yaml: `${value}` })),
  };
}

/** Returns the mean size of the measured disks in bytes, or 0 if it is unknown. */
function diskBytesOf({ measuredOn: { diskBytes, tikv } }: Subject): number {
  return diskBytes ? diskBytes / tikv.count : 0;
}

/** Returns the edits that give a plan the amounts of a proposal with other tables. */
export function scaleAmounts(described: Description, { amount, stored, regions }: DataChange): Edit[] {
  const { plan } = described.demand.subject;
  const stated = find(mapAt(plan?.root, 'workload'), plan?.workload.dataFrom ?? 'data')?.value;
  return [
    ...(amount === 1 ? [] : scaleNumbers(stated, amount, spelling('bytes'))),
    ...scaleObserved(described, 'storeUsed', stored),
    ...scaleObserved(described, 'regions', regions),
  ];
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
export function scaleObserved(
  { demand: { subject } }: Description,
  key: ScaledKey,
  factor: number,
  diskBytes = diskBytesOf(subject),
): readonly Edit[] {
  const stated = subject.plan?.observed[key]?.value;
  if (stated === undefined) return [];
  const spell = spelling(
    stated.dimension,
    key === 'storeUsed' && stated.dimension === 'share' ? diskBytes : 0,
  );
  return scaleNumbers(find(mapAt(subject.plan?.root, 'observed'), key)?.value, factor, spell);
}

/** Returns the function that gives a figure its plain spelling. With `diskBytes`, a share of that disk becomes bytes. */
function spelling(dimension: DimensionName, diskBytes = 0): (text: string) => string {
  return (text) => {
    const figure = parseQuantity(text, dimension);
    if (!figure.ok) return text;
    return diskBytes ? `${(figure.value.mid * diskBytes) / 1e9} GB` : figure.spelling;
  };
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
