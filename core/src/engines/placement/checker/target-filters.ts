/** Defines the filters that refuse a store as the target of a new copy, whichever Region the copy belongs to. */
import { labelConstraintFilter, specialUseFilter, storageThresholdFilter } from '../filter/simple';
import type { StoreFilter } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { LabelConstraint } from '../model/rule';

/** The location requirements for copies. They come from a placement rule, or from PD's configuration if rules are off. */
export interface WantedLocation {
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
  /**
   * The labels that a store must have. Undefined checks nothing. An empty list still refuses reserved stores, such as
   * those with an `engine` label.
   */
  readonly labelConstraints?: readonly LabelConstraint[];
}

const strictStateFilter = storeStateFilter({ moveRegion: true });
const fastFailoverStateFilter = storeStateFilter({ moveRegion: true, allowFastFailover: true });

/** Refuses a store only for a lasting state, such as down, and accepts a temporary one, such as busy. */
export const lastingStateFilter = storeStateFilter({ moveRegion: true, allowTemporaryStates: true });

/**
 * The filters that refuse a store for a lasting reason: it is low on space, reserved for a special use, down or being
 * removed.
 */
export const lastingFilters: readonly StoreFilter[] = [
  storageThresholdFilter,
  specialUseFilter(),
  lastingStateFilter,
];

export function constraintFilters({ labelConstraints }: WantedLocation): readonly StoreFilter[] {
  return labelConstraints === undefined ? [] : [labelConstraintFilter(labelConstraints)];
}

/**
 * Returns the state filter that also refuses temporary states. `fastFailover` is true if the new copy is a witness. A
 * witness needs no snapshot, so its filter ignores the limits on moving data.
 */
export function strictFilter(fastFailover: boolean): StoreFilter {
  return fastFailover ? fastFailoverStateFilter : strictStateFilter;
}
