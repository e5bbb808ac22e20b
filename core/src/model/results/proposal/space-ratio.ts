/** Compares the disk space that the same data takes in two versions of a cluster. */

import { leastSpaceFactor } from '../size/space-settings';
import type { ComparedOption } from './compare-result';
import { notableShare } from './room-text';

export type Storing = Pick<ComparedOption, 'diskPerByte' | 'spaceSettings'>;

const isApart = (ratio: number, factor: number) => Math.max(ratio, 1 / ratio) >= factor;

/** Returns how many times today's space the settings of `other` give a byte. It is 1 if they hardly differ. */
export function settingsRatio(
  today: Storing,
  other: Storing,
  when: 'factor' | 'peakFactor' = 'factor',
): number {
  const ratio = (other.spaceSettings?.[when] ?? 1) / (today.spaceSettings?.[when] ?? 1);
  return isApart(ratio, leastSpaceFactor) ? ratio : 1;
}

function sizedRatio(today: Storing, other: Storing): number {
  return today.diskPerByte && other.diskPerByte ? other.diskPerByte / today.diskPerByte : 1;
}

/** Returns true if settings give a byte other space, today or as the data grows. Only that is a gain or a drawback. */
export function differsInSettings(today: Storing, other: Storing): boolean {
  return settingsRatio(today, other) !== 1 || settingsRatio(today, other, 'peakFactor') !== 1;
}

/** Returns true if a byte takes other space for any reason, so that equal disks do not hold equal data. */
export function differsInSpace(today: Storing, other: Storing): boolean {
  return differsInSettings(today, other) || isApart(sizedRatio(today, other), 1 + notableShare);
}

/**
 * Returns the part of `settingsRatio` that the figures of `other` leave out. That is all of it if both rest on one
 * measured size, which follows no setting.
 */
export function unsizedRatio(today: Storing, other: Storing): number {
  return isApart(sizedRatio(today, other), 1.01) ? 1 : settingsRatio(today, other);
}
