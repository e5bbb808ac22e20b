/** Defines the target filters that depend only on the store and the wanted location, not on the Region. */
import { labelConstraintFilter, specialUseFilter, storageThresholdFilter } from '../filter/simple';
import type { StoreFilter } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { LabelConstraint } from '../model/rule';

/** The location requirements for copies. They come from a rule, or from the configuration if rules are off. */
export interface WantedLocation {
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
  /** If undefined, no labels are checked, not even exclusive ones. */
  readonly labelConstraints?: readonly LabelConstraint[];
}

const strictState = storeStateFilter({ moveRegion: true });
const fastFailoverState = storeStateFilter({ moveRegion: true, allowFastFailover: true });

/** A state filter that accepts temporary states. */
export const lastingState = storeStateFilter({ moveRegion: true, allowTemporaryStates: true });

export const lastingFilters: readonly StoreFilter[] = [
  storageThresholdFilter,
  specialUseFilter(),
  lastingState,
];

export function constraintFilters({ labelConstraints }: WantedLocation): readonly StoreFilter[] {
  return labelConstraints === undefined ? [] : [labelConstraintFilter(labelConstraints)];
}

/** Returns the state filter that also refuses temporary states. It is looser for a witness, which needs no snapshot. */
export function strictFilter(fastFailover: boolean): StoreFilter {
  return fastFailover ? fastFailoverState : strictState;
}
