/**
 * Defines the small store filters. A filter returns a code if it refuses a store as the `source` or the `target` of a
 * move. Its `figures` are the details that explain a refusal. Source: tikv/pd pkg/schedule/filter/filters.go.
 */
import { matchesConstraint, matchesConstraints } from '../label-constraint';
import { mismatchOf } from '../label-mismatch';
import type { LabelConstraint } from '../model/rule';
import type { Store } from '../model/store';
import { labelValue } from '../store/label';
import { isLowSpace } from '../store/state';
import type { Figures } from '../trace';
import { anySource, type StoreFilter } from './store-filter';

/** Returns a filter that refuses the given stores, such as those that already have a copy. */
export function excludedFilter(sources: ReadonlySet<number>, targets: ReadonlySet<number>): StoreFilter {
  return {
    name: 'excluded',
    source: (_, { id }) => (sources.has(id) ? 'has-peer' : undefined),
    target: (_, { id }) => (targets.has(id) ? 'has-peer' : undefined),
  };
}

function spaceFigures(store: Store, lowSpaceRatio: number): Figures {
  const { availableBytes, capacityBytes, regionCount } = store;
  const usedShare = capacityBytes === 0 ? null : 1 - availableBytes / capacityBytes;
  return { availableBytes, capacityBytes, regionCount, usedShare, lowSpaceRatio };
}

export const storageThresholdFilter: StoreFilter = {
  name: 'storage-threshold',
  source: anySource,
  target: ({ config }, store) => (isLowSpace(store, config.schedule.lowSpaceRatio) ? 'low-space' : undefined),
  figures: ({ config }, store) => spaceFigures(store, config.schedule.lowSpaceRatio),
};

/** Refuses a target for a hot Region if PD is evicting the store's leaders because the store is slow or stopping. */
export const hotTargetFilter: StoreFilter = {
  name: 'hot-region-evicted-target',
  source: anySource,
  target: (_, store) => {
    if (store.evictedAsSlow) return 'slow-store-evicted';
    if (store.evictedAsStopping) return 'stopping-store-evicted';
    return store.evictedAsSlowTrend ? 'slow-trend-evicted' : undefined;
  },
};

/** The label that reserves a store for a special use, so that ordinary scheduling leaves it alone. */
export const specialUseKey = 'specialUse';
const specialUses: readonly string[] = ['hotRegion', 'reserved'];

/**
 * Returns a filter that refuses reserved stores, unless their use is in `allowed`. A reserved store may still be a
 * source if it is low on space.
 */
export function specialUseFilter(...allowed: readonly string[]): StoreFilter {
  const values = specialUses.filter((use) => !allowed.includes(use));
  return constraintRefusingFilter({ key: specialUseKey, op: 'in', values });
}

/** Returns a special-use filter that treats every store matching `constraint` as reserved. */
export function constraintRefusingFilter(constraint: LabelConstraint): StoreFilter {
  const isReserved = (store: Store) => matchesConstraint(store, constraint);
  return {
    name: 'special-use',
    source: ({ config }, store) =>
      isLowSpace(store, config.schedule.lowSpaceRatio) || !isReserved(store) ? undefined : 'special-use',
    target: (_, store) => (isReserved(store) ? 'special-use' : undefined),
    figures: (_, store) => ({ [constraint.key]: labelValue(store, constraint.key) }),
  };
}

/**
 * Returns a filter for a rule's label constraints. Some labels, such as `engine`, are *exclusive*: a store with such a
 * label is refused unless a constraint names the label.
 */
export function labelConstraintFilter(constraints: readonly LabelConstraint[]): StoreFilter {
  const refusalOf = (store: Store) =>
    matchesConstraints(store, constraints) ? undefined : 'label-constraint';
  return {
    name: 'label-constraint',
    source: (_, store) => refusalOf(store),
    target: (_, store) => refusalOf(store),
    figures: (_, store) => ({
      ...exclusiveFigure(store, constraints),
      labels: store.labels.map(({ key, value }) => `${key}=${value}`).join(','),
      constraints: constraints.map(({ key, op, values }) => `${key} ${op} ${values.join('|')}`).join(', '),
    }),
  };
}

/** Returns the exclusive label that excludes the store, if there is one. */
function exclusiveFigure(store: Store, constraints: readonly LabelConstraint[]): Figures {
  const mismatch = mismatchOf(store, constraints);
  return mismatch?.kind === 'exclusive' ? { exclusive: `${mismatch.key}=${mismatch.value}` } : {};
}

/** Returns a filter that accepts only stores whose engine matches. It ignores exclusive labels. */
export function engineFilter(constraint: LabelConstraint): StoreFilter {
  const refusalOf = (store: Store) => (matchesConstraint(store, constraint) ? undefined : 'engine');
  return {
    name: 'engine',
    source: (_, store) => refusalOf(store),
    target: (_, store) => refusalOf(store),
    figures: (_, store) => ({ engine: labelValue(store, constraint.key) }),
  };
}

/** Matches every store except TiFlash. */
export const noSpecialEngine: LabelConstraint = { key: 'engine', op: 'notIn', values: ['tiflash'] };
