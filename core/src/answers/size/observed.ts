/** Builds the edits that keep a plan's measurements (`observed`) true when the cluster changes. */

import { sum } from '../../base/collections/sum';
import { replaceScalar } from '../../base/text/edit/edit';
import type { Edit, YamlNode } from '../../base/text/tree/node';
import { asMap, asSequence, find, resolve } from '../../base/text/tree/walk';
import { numberPattern } from '../../base/units/exact';
import { parseQuantity } from '../../base/units/parse-quantity';
import type { Store } from '../../engines/placement/model/store';
import type { Instance } from '../../input/cluster/cluster';
import type { Observed } from '../../input/formats/plan/plan';
import { copiesOf } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import { componentOf, instancesOf, roleOf } from '../../model/sizing/components';
import { coresOf } from '../../model/sizing/core-pools';

/**
 * Returns edits that rescale the measurements when nodes are added (`sign` is 1) or removed (`sign` is -1). Each
 * measurement is a mean over the nodes, so more nodes give a lower value.
 * `changed` lists the added or removed nodes, grouped so that nodes that share a host's cores are in the same list. A
 * new node is represented by the existing instance that it is modelled on. `newStores` have the new TiKV's labels.
 */
export function rescaleObserved(
  description: Description,
  changed: readonly (readonly Instance[])[],
  sign: 1 | -1,
  newStores: readonly Store[] = [],
): Edit[] {
  const { demand, classes, view } = description;
  const { cluster } = demand.subject;
  const queryingTiflash = instancesOf(cluster, 'tiflash-compute').length > 0 ? 'tiflash-compute' : 'tiflash';
  const componentByKey = [
    ['storeUsed', 'tikv'],
    ['tikvCpu', 'tikv'],
    ['tidbCpu', 'tidb'],
    ['tiflashCpu', queryingTiflash],
    ['tiflashDiskBandwidth', queryingTiflash],
    ['tiflashNetwork', queryingTiflash],
  ] as const;
  return componentByKey.flatMap(([key, component]) => {
    const defaultCores = demand.sheet.value(`${roleOf(component)}_node_cores`)?.mid ?? 1;
    // A CPU measurement is a mean over the cores, and any other is a mean over the nodes.
    const capacityOf = (nodes: readonly Instance[]) =>
      key.endsWith('Cpu') ? sum(coresOf(nodes).map((cores) => cores ?? defaultCores)) : nodes.length;
    const capacityBefore = capacityOf(instancesOf(cluster, component));
    const capacityAdded =
      sign * sum(changed.map((nodes) => capacityOf(nodes.filter((node) => componentOf(node) === component))));
    if (capacityAdded === 0) return [];
    const capacityAfter = capacityBefore + capacityAdded;
    // New stores add the copies that too few stores, or `isolation-level`, did not allow.
    const copyFactor =
      key === 'storeUsed'
        ? copiesOf(classes, capacityAfter, [...view.stores, ...newStores]) /
          (copiesOf(classes, capacityBefore, view.stores) || 1)
        : 1;
    return scaleObserved(description, key, (copyFactor * capacityBefore) / capacityAfter);
  });
}

/**
 * Returns edits that multiply a measurement and both ends of its range. Empty if the plan lacks the measurement. A used
 * share of the disks is rewritten in bytes, because it would mean another amount on other disks.
 */
export function scaleObserved({ demand }: Description, key: keyof Observed, factor: number): readonly Edit[] {
  const { plan, measured, stores } = demand.subject;
  const stated = plan?.observed[key]?.value;
  if (stated === undefined) return [];
  const usedBytes = key === 'storeUsed' && stated.dimension === 'share' && measured.usedBytes?.value.mid;
  const spell = (text: string) => {
    const figure = parseQuantity(text, stated.dimension);
    if (!figure.ok) return text;
    return usedBytes ? `${((figure.value.mid / stated.mid) * usedBytes) / stores / 1e9} GB` : figure.spelling;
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
