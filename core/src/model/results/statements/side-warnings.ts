/** Marks the warnings of a result that do not bear on its question, and so wait for `--all`. */

/** The key of that list. No JSON has it. */
export const sideWarnings = Symbol('sideWarnings');

export interface HasWarnings {
  /** What the answer leaves out because the cluster's files have errors. Absent if everything could be read. */
  readonly warnings?: readonly string[];
  readonly [sideWarnings]?: readonly string[];
}
