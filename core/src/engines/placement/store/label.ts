/** Looks up the labels of a store as PD does. Source: tikv/pd pkg/core/store.go and store_option.go. */

import { rememberedPair } from '../../../base/collections/remembered';
import { introducingRelease } from '../../../base/facts/versions';
import type { LocationValues } from '../location';
import type { Store, StoreLabel } from '../model/store';
import type { PdProfile } from '../profile';

export const engineKey = 'engine';
/** The label that marks a TiFlash Write Node, with the value `write`. */
export const engineRoleKey = 'engine_role';

/** Returns the value of a store's first label with this key, or an empty string. Keys are compared without case. */
export function labelValue(store: Pick<Store, 'labels'>, key: string): string {
  return labelValueIn(store.labels, key);
}

/** Returns the value of the first label in a list with this key, or an empty string. Keys are compared without case. */
export function labelValueIn(labels: readonly StoreLabel[], key: string): string {
  const lowerCaseKey = key.toLowerCase();
  return labels.find((label) => label.key.toLowerCase() === lowerCaseKey)?.value ?? '';
}

/** Returns the values of the location labels in a list of labels. The result is cached for each pair of lists. */
export const locationOfLabels = rememberedPair(
  (locationLabels: readonly string[], labels: readonly StoreLabel[]): LocationValues =>
    locationLabels.map((key) => labelValueIn(labels, key)),
);

/** Returns a store's values for the location labels. */
export function locationOf(store: Store, locationLabels: readonly string[]): LocationValues {
  return locationOfLabels(locationLabels, store.labels);
}

export type StoreEngine = 'tikv' | 'tiflash' | 'tiflash_compute';

/** Returns a store's engine from the case-sensitive key `engine`, or undefined for a value that PD does not know. */
export function engineOf(store: Store, profile: PdProfile): StoreEngine | undefined {
  const value = store.labels.find(({ key }) => key === engineKey)?.value ?? '';
  if (value === '' || value === 'tikv') return 'tikv';
  if (value === 'tiflash') return value;
  return value === 'tiflash_compute' && profile.tiflashComputeEngine ? value : undefined;
}

/**
 * TiFlash sets these labels itself, so newer releases of PD exempt them from `strictly-match-label`. Each list has the
 * first such release of every release branch. Source: tikv/pd, `checkStoreLabels` at each tag; pull requests 8486 and
 * 9849.
 */
const ignoredSince: Readonly<Record<string, readonly string[]>> = {
  [engineKey]: ['v6.5.11', 'v7.1.6', 'v7.5.4', 'v8.1.2', 'v8.3.0'],
  [engineRoleKey]: ['v9.0.0'],
};

/**
 * Returns the label keys for which PD's `strictly-match-label` refuses a store: the location labels (`levels`) that
 * the store lacks, and the store's labels that are not location labels.
 */
export function strictMismatches(
  labels: readonly StoreLabel[],
  levels: readonly string[],
  version: string,
): string[] {
  const isIgnoredInVersion = (key: string) =>
    Object.hasOwn(ignoredSince, key) && introducingRelease(version, ignoredSince[key] ?? []) !== undefined;
  return [
    ...levels.filter((level) => labelValueIn(labels, level) === ''),
    ...labels.flatMap(({ key }) => (levels.includes(key) || isIgnoredInVersion(key) ? [] : key)),
  ];
}
