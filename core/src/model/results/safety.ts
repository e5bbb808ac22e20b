import type { Words } from '../../base/messages/rendered';

/** The answer of `survive` to "is it safe now?": whether any one more domain of a level may fail, for all data. */
export interface Safety {
  readonly answer: 'safe' | 'unsafe' | 'unknown';
  readonly sentence: Words;
  readonly level: string;
  /** The domains that were given as already down. */
  readonly down: readonly string[];
  /** The domains that must not fail, and those for which that is unknown. */
  readonly unsafe: readonly string[];
  readonly unknown: readonly string[];
}
