/** Lists the components of a TidbCluster that TiDB Operator validates, and reads their fields. */

import type { MapNode, Pair, Place } from '../../../../base/text/tree/node';
import { asMap, asScalar, find, itemsAt, scalarAt, textAt } from '../../../../base/text/tree/walk';

/** One component of a TidbCluster, with its YAML map. */
export interface ManifestComponent {
  /**
   * The component's key in `spec`, such as `tikv`. For a PD microservice in `spec.pdms`, it is the service's name,
   * such as `tso`.
   */
  readonly name: string;
  /** The path as TiDB Operator spells it, such as `spec.tikv` or `spec.tso`. */
  readonly path: string;
  readonly map: MapNode;
  /** The place to underline if a field is missing. */
  readonly head: Place;
}

/** The components that TiDB Operator validates. It does not validate TiProxy. */
const validatedComponents = ['pd', 'tikv', 'tidb', 'tiflash', 'ticdc', 'pump'] as const;

export function componentsOf(spec: MapNode): ManifestComponent[] {
  const pdServices = itemsOf(spec, 'pdms').map(({ map, head }) => {
    const name = textAt(map, 'name') ?? '';
    return { name, path: `spec.${name}`, map, head };
  });
  return [...validatedComponents.flatMap((name) => componentOf(spec, name) ?? []), ...pdServices];
}

export function componentOf(spec: MapNode | undefined, name: string): ManifestComponent | undefined {
  const pair = find(spec, name);
  const map = asMap(pair?.value);
  return pair === undefined || map === undefined
    ? undefined
    : { name, path: `spec.${name}`, map, head: pair.key };
}

/** Returns the text of a field, or undefined if the field is missing or has a template expression such as `{{ .size }}`. */
export function textOf(map: MapNode | undefined, name: string): string | undefined {
  const scalar = scalarAt(map, name);
  return scalar?.template ? undefined : scalar?.text;
}

/** A map in a list, with its index and the place to underline for it (`head`). */
export interface Item {
  readonly index: number;
  readonly map: MapNode;
  readonly head: Place;
}

/** Returns the items of the list in the field `name`. Items that are not maps are skipped. */
export function itemsOf(map: MapNode | undefined, name: string): Item[] {
  return itemsAt(map, name).flatMap((item, index) => {
    const itemMap = asMap(item);
    return itemMap === undefined ? [] : [{ index, map: itemMap, head: itemMap.pairs[0]?.key ?? item }];
  });
}

/** Returns the place of a pair's scalar value, or else of its key. */
export function valuePlace(pair: Pair): Place {
  return asScalar(pair.value) ?? pair.key;
}
