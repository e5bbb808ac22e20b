/** Lists the components of a TidbCluster that TiDB Operator validates, and reads their fields. */

import type { MapNode, Pair, Place } from '../../../../base/text/tree/node';
import { asMap, asScalar, find, itemsAt, scalarAt, textAt } from '../../../../base/text/tree/walk';

export interface Component {
  /** The component's key, such as `tikv`. A PD microservice has its own name here, as in TiDB Operator's paths. */
  readonly name: string;
  /** The path as TiDB Operator spells it, such as `spec.tikv` or `spec.tso`. */
  readonly path: string;
  readonly map: MapNode;
  /** The place to underline if a field is missing. */
  readonly head: Place;
}

/** The components that TiDB Operator validates. It does not validate TiProxy. */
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

/** Returns the text of a field, or undefined if the field is missing or is a template. */
export function textOf(map: MapNode | undefined, name: string): string | undefined {
  const scalar = scalarAt(map, name);
  return scalar?.template ? undefined : scalar?.text;
}

export interface Item {
  readonly index: number;
  readonly map: MapNode;
  readonly head: Place;
}

/** Returns the items of a list that are maps. */
export function itemsOf(map: MapNode | undefined, name: string): Item[] {
  return itemsAt(map, name).flatMap((item, index) => {
    const found = asMap(item);
    return found === undefined ? [] : [{ index, map: found, head: found.pairs[0]?.key ?? item }];
  });
}

/** Returns the place of a pair's scalar value, or else of its key. */
export function valuePlace(pair: Pair): Place {
  return asScalar(pair.value) ?? pair.key;
}
