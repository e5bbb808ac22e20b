/** Says whether the stored size is a measured one, and how many copies it includes. */

import type { Profile } from '../../engines/formula/catalogue';
import type { Subject } from './subject';

/**
 * Returns how many copies the stored size includes. A measured size includes only the copies that exist. A computed size
 * includes all copies that the rules ask for.
 */
export function copiesInStoredSize({ measured, profile, copies, replicas }: Subject): number {
  return measured.usedBytes !== undefined && usesObservedSize(measured, profile) ? copies : replicas;
}

/** The textbook profile has its own model of disk use, which only a dump overrides. */
export function usesObservedSize({ usedBytes }: Subject['measured'], profile: Profile): boolean {
  return profile !== 'textbook' || usedBytes?.isCounted === true;
}
