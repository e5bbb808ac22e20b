/** The parts of a TidbCluster as TiDB Operator's validation walks them. */

import type { MapNode, Pair, Place } from '../../../../base/text/tree/node';
import { asMap, asScalar, find, itemsAt, scalarAt, textAt } from '../../../../base/text/tree/walk';

export interface Component {
  /** `tikv`; a PD service goes by its own name, as in TiDB Operator's paths. */
  readonly name: string;
  /** As TiDB Operator spells it: `spec.tikv`, `spec.tso`. */
  readonly path: string;
  readonly map: MapNode;
  /** Underlined where something is missing. */
  readonly head: Place;
}

/** The components that TiDB Operator validates; TiProxy it leaves alone. */
const validated = ['pd', 'tikv', 'tidb', 'tiflash', 'ticdc', 'pump'] as const;

export function componentsOf(spec: MapNode): Component[] {
  const services = itemsOf(spec, 'pdms').map(({ map, head }) => {
    const name = textAt(map, 'name') ?? '';
    return { name, path: `spec.${name}`, map, head };
  });
  return [...validated.flatMap((name) => componentOf(spec, name) ?? []), ...services];
}

export function componentOf(spec: MapNode | undefined, name: string): Component | undefined {
  const pair = find(spec, name);
  const map = asMap(pair?.value);
  return pair === undefined || map === undefined
    ? undefined
    : { name, path: `spec.${name}`, map, head: pair.key };
}

/** The text of a field; nothing where nothing, or a template, stands. */
export function textOf(map: MapNode | undefined, name: string): string | undefined {
  const scalar = scalarAt(map, name);
  return scalar?.template ? undefined : scalar?.text;
}

export interface Item {
  readonly index: number;
  readonly map: MapNode;
  readonly head: Place;
}

/** The maps of a list. */
export function itemsOf(map: MapNode | undefined, name: string): Item[] {
  return itemsAt(map, name).flatMap((item, index) => {
    const found = asMap(item);
    return found === undefined ? [] : [{ index, map: found, head: found.pairs[0]?.key ?? item }];
  });
}

/** The value of a field where there is one, else its key. */
export function valuePlace(pair: Pair): Place {
  return asScalar(pair.value) ?? pair.key;
}
