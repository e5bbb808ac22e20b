import type { Place } from '../../base/text/tree/node';

/**
 * Where a value comes from, from the most specific source to the least:
 * - `file`: the value's own key.
 * - `global`: a shared section of the same file.
 * - `plan`: the plan.
 * - `state`: a dump.
 * - `directive`: a `# regionwise:` comment.
 * - `setting`: a flag or the tool's settings.
 * - `default`: a default.
 * - `derived`: a computation from other values.
 */
export type ValueOrigin =
  'file' | 'global' | 'plan' | 'state' | 'directive' | 'setting' | 'default' | 'derived';

/** A value with its source. `at` is undefined if no file states the value, as for a default. */
export interface Sourced<T> {
  readonly value: T;
  readonly origin: ValueOrigin;
  readonly at?: Place;
}

export function fromFile<T>(value: T, at: Place): Sourced<T> {
  return { value, origin: 'file', at };
}

export function byDefault<T>(value: T): Sourced<T> {
  return { value, origin: 'default' };
}
