/** Lists the keys of a component's configuration, and the sections that hold them. */

import { cached } from '../../../base/collections/maps';
import { type ConfigComponent, configKeys } from './catalogue';

const sectionsCache = new Map<ConfigComponent, ReadonlySet<string>>();

/** Returns the dotted names of the tables in a component's configuration. */
export function sectionsOf(component: ConfigComponent): ReadonlySet<string> {
  return cached(sectionsCache, component, () => new Set(keysOf(component).flatMap(sectionsAbove)));
}

/** Returns `a` and `a.b` for `a.b.c`. */
function sectionsAbove(key: string): string[] {
  return [...key.matchAll(/\./g)].map(({ index }) => key.slice(0, index));
}

/** Returns all keys of a component. TiFlash's learner is a TiKV, so it also has TiKV's keys. */
export function keysOf(component: ConfigComponent): string[] {
  const componentKeys = [...configKeys(component).keys()];
  return component === 'tiflash-learner' ? [...componentKeys, ...configKeys('tikv').keys()] : componentKeys;
}
