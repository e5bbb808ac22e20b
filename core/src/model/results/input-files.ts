import type { Words } from '../../base/messages/rendered';

/**
 * What became of a file:
 * - `used`: the answer rests on it.
 * - `outranked`: another file with the same facts counts instead.
 * - `other`: it is of another kind, or belongs to another cluster.
 * - `left-out`: it was read and may concern the cluster, but it is not applied.
 * - `not-understood`: all or a part of it could not be read.
 */
export type FileUse = 'used' | 'outranked' | 'other' | 'left-out' | 'not-understood';

/** One file that could bear on an answer. */
export interface InputFileResult {
  readonly path: string;
  readonly use: FileUse;
  /** Why the file is not used, or what it leaves open. */
  readonly reason?: Words;
}
