/** Defines an entry of the record that accounts for the values of a plan file and a scenario. */

import type { Message } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Decided } from '../../input/formats/schema/key-spec';

/** A value of a plan file or a scenario that is not used, or probably not as it is meant. */
export interface IgnoredValue {
  readonly file: 'plan' | 'scenario';
  /** The path of its key, such as `workload.zone`. */
  readonly key: string;
  /** The line, counted from 1. */
  readonly line: number;
  /** Says what is wrong with the value, and names the nearest valid one. */
  readonly why: Message;
  /** The name that fits nothing, if that is the fault. */
  readonly name?: string | undefined;
  /** Set if `name` is a slip for `near`. `fact` is `why` without that suggestion. */
  readonly slip?: { readonly near: string; readonly fact: Message } | undefined;
  /** The group of conditions that depend on it. The default is that of its key. */
  readonly decides?: Decided;
  /** True if `check` has an error for it. No answer is then calm, so each one names the value. */
  readonly isError?: boolean;
  /**
   * If set, the answers name the value and keep their mark.
   * - `doubted`: it is used as it is written, which may be right.
   * - `replaced`: something else has to be used in its place, whatever the user meant.
   */
  readonly use?: 'doubted' | 'replaced';
}

/** Such a value of a plan file, before its line is counted. */
export type PlacedValue = Omit<IgnoredValue, 'file' | 'line'> & { readonly at: Place | undefined };
