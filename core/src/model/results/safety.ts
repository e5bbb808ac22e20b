import type { Words } from '../../base/messages/rendered';

/**
 * The answer of the `survive` command to "is it safe now?". The cluster is safe if all data survives the failure of
 * one more domain on `level`, whichever domain that is.
 */
export interface Safety {
  readonly answer: 'safe' | 'unsafe' | 'unknown';
  readonly sentence: Words;
  readonly level: string;
  /** The domains that the user named as already down. */
  readonly down: readonly string[];
  /** The domains that must not fail. */
  readonly unsafe: readonly string[];
  /** The domains whose failure may or may not be survived. */
  readonly unknown: readonly string[];
}
