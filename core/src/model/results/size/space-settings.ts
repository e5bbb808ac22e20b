/** Defines and names the settings of TiKV with which a stored byte takes more space. */

import type { Wording } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';

export interface SpaceSettings {
  /** The space of a byte of today's data, divided by its space with the defaults of `keys`. */
  readonly factor: number;
  /** The highest such factor while the data grows. It is higher than `factor` only without dynamic levels. */
  readonly peakFactor: number;
  /** The whole keys, such as `rocksdb.defaultcf.dynamic-level-bytes`. */
  readonly keys: readonly string[];
}

/** Smaller factors are within the error of the model. */
export const leastSpaceFactor = 1.05;

/** Lists the last parts of the keys, so that a setting of several column families is named once. */
export function settingNames(keys: readonly string[]): Wording {
  return listOf([...new Set(keys.map((key) => key.slice(key.lastIndexOf('.') + 1)))]);
}

/** Prints a factor such as `2.5`. One close to 1 keeps two decimals. */
export function printFactor(factor: number): string {
  return String(Number(factor.toFixed(factor < 1.3 ? 2 : 1)));
}
