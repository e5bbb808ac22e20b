/** Labels of a store as PD looks them up. Source: tikv/pd pkg/core/store.go and store_option.go. */

import { rememberedPair } from '../../../base/collections/remembered';
import type { Location } from '../location';
import type { Store, StoreLabel } from '../model/store';
import type { Profile } from '../profile';

export const engineKey = 'engine';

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

/** The keys for which `strictly-match-label` refuses a store: levels without a value, and other labels. Source: `checkStoreLabels`. */
export function strictMismatches(labels: readonly StoreLabel[], levels: readonly string[]): string[] {
  return [
    ...levels.filter((level) => labelValueIn(labels, level) === ''),
    ...labels.flatMap(({ key }) => (key === engineKey || levels.includes(key) ? [] : key)),
  ];
}
