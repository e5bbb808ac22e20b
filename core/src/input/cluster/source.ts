import type { Place } from '../../base/text/tree/node';

/** The source of a value, from the most specific to the least. */
export type Origin = 'file' | 'global' | 'plan' | 'state' | 'directive' | 'setting' | 'default' | 'derived';

/** A value with its source. `at` is undefined if no file states the value, as for a default. */
export interface Sourced<T> {
  readonly value: T;
  readonly origin: Origin;
  readonly at?: Place;
}

export function fromFile<T>(value: T, at: Place): Sourced<T> {
  return { value, origin: 'file', at };
}

export function byDefault<T>(value: T): Sourced<T> {
  return { value, origin: 'default' };
}
