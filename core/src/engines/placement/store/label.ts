/** Labels of a store as PD looks them up. Source: tikv/pd pkg/core/store.go and store_option.go. */

import { rememberedPair } from '../../../base/collections/remembered';
import { broughtBy } from '../../../base/facts/versions';
import type { Location } from '../location';
import type { Store, StoreLabel } from '../model/store';
import type { Profile } from '../profile';

export const engineKey = 'engine';
/** A Write Node has it, with the value `write`. */
export const engineRoleKey = 'engine_role';

/** The value of the first label with the key, compared without case; empty where there is none. */
export function labelValue(store: Store, key: string): string {
  return labelValueIn(store.labels, key);
}

/** The same of a list of labels. */
export function labelValueIn(labels: readonly StoreLabel[], key: string): string {
  const wanted = key.toLowerCase();
  return labels.find((label) => label.key.toLowerCase() === wanted)?.value ?? '';
}

/** The values of a store's labels for location labels, looked up once for all stores with the same. */
export const valuesOf = rememberedPair(
  (locationLabels: readonly string[], labels: readonly StoreLabel[]): Location =>
    locationLabels.map((key) => labelValueIn(labels, key)),
);

/** The values of a store for the location labels. */
export function locationOf(store: Store, locationLabels: readonly string[]): Location {
  return valuesOf(locationLabels, store.labels);
}

export type Engine = 'tikv' | 'tiflash' | 'tiflash_compute';

/** What runs there, by the exact key `engine`; nothing for a value that PD does not know. */
export function engineOf(store: Store, profile: Profile): Engine | undefined {
  const value = store.labels.find(({ key }) => key === engineKey)?.value ?? '';
  if (value === '' || value === 'tikv') return 'tikv';
  if (value === 'tiflash') return value;
  return value === 'tiflash_compute' && profile.tiflashComputeEngine ? value : undefined;
}

/**
 * The releases from which `strictly-match-label` overlooks each of the labels that TiFlash gives itself.
 * Source: tikv/pd, `checkStoreLabels` at each tag; pull requests 8486 and 9849.
 */
const overlookedSince: Readonly<Record<string, readonly string[]>> = {
  [engineKey]: ['v6.5.11', 'v7.1.6', 'v7.5.4', 'v8.1.2', 'v8.3.0'],
  [engineRoleKey]: ['v9.0.0'],
};

/** The keys for which `strictly-match-label` refuses a store: levels without a value, and other labels. */
export function strictMismatches(
  labels: readonly StoreLabel[],
  levels: readonly string[],
  version: string,
): string[] {
  const isOverlooked = (key: string) =>
    Object.hasOwn(overlookedSince, key) && broughtBy(version, overlookedSince[key] ?? []) !== undefined;
  return [
    ...levels.filter((level) => labelValueIn(labels, level) === ''),
    ...labels.flatMap(({ key }) => (levels.includes(key) || isOverlooked(key) ? [] : key)),
  ];
}
