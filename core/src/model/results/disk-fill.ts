import type { SimulatedStore } from './results';

/** How full the store's disk is, 0..1. Other files count, as they do for PD. */
export function diskFill(store: SimulatedStore, when: 'before' | 'after'): number {
  return (store[when].usedBytes + (store.otherBytes ?? 0)) / store.capacityBytes;
}
