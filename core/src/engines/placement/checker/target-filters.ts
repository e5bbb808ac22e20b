/** What keeps a store from a new copy, as far as it depends on the store and on what is wanted, and not on the Region. */
import { labelConstraintFilter, specialUseFilter, storageThresholdFilter } from '../filter/simple';
import type { StoreFilter } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { LabelConstraint } from '../model/rule';

/** Where copies are wanted: a rule says it, or the configuration where rules are off. */
export interface WantedLocation {
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
  /** Where there are none not even exclusive labels count. */
  readonly labelConstraints?: readonly LabelConstraint[];
}

const strictState = storeStateFilter({ moveRegion: true });
const fastFailoverState = storeStateFilter({ moveRegion: true, allowFastFailover: true });

/** What passes soon does not refuse. */
export const lastingState = storeStateFilter({ moveRegion: true, allowTemporaryStates: true });

export const lastingFilters: readonly StoreFilter[] = [
  storageThresholdFilter,
  specialUseFilter(),
  lastingState,
];

export function constraintFilters({ labelConstraints }: WantedLocation): readonly StoreFilter[] {
  return labelConstraints === undefined ? [] : [labelConstraintFilter(labelConstraints)];
}

/** All of a store's state. A witness is sent no snapshot. */
export function strictFilter(fastFailover: boolean): StoreFilter {
  return fastFailover ? fastFailoverState : strictState;
}
