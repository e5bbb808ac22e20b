import type { Words } from '../../base/messages/rendered';

/** The answer of `survive` to "is it safe now?": whether any one more domain of a level may fail, for all data. */
export interface Safety {
  readonly answer: 'safe' | 'unsafe' | 'unknown';
  readonly sentence: Words;
  readonly level: string;
  /** What was given as gone already. */
  readonly down: readonly string[];
  /** The domains that must not fail, and those of which it is not known. */
  readonly unsafe: readonly string[];
  readonly unknown: readonly string[];
}
