import type { Trouble, TroubledStore } from './trouble';

/** Stores that do not answer; one that only leaves still does. */
export function silentStores({ stores }: Pick<Trouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state, isSilent }) => state !== 'Offline' || isSilent === true);
}

/** Those of them that are to serve again: nobody is removing them. */
export function failedStores({ stores }: Pick<Trouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state }) => state !== 'Offline');
}

/** Those that PD empties, and that still answer. */
export function leavingStores({ stores }: Pick<Trouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state, isSilent }) => state === 'Offline' && isSilent !== true);
}

/** The addresses of those that TiUP has removed by force, and PD still knows. */
export function forgottenStores({ stores }: Pick<Trouble, 'stores'>): readonly string[] {
  return stores.flatMap(({ address, isForgotten }) => (isForgotten === true ? address : []));
}
