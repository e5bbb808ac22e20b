/**
 * Encodes a table's keys as PD's rules name them. Sources: pingcap/tidb pkg/tablecodec, pkg/util/codec (EncodeInt,
 * EncodeBytes).
 */
import type { KeyRange } from '../../engines/placement/ranges';

/** Returns the key range of all rows and indexes of the table with this id. */
export function tableRange(id: number): KeyRange {
  return { startKey: tablePrefix(id), endKey: tablePrefix(id + 1) };
}

/**
 * Encodes `t` and the id as eight bytes with the sign bit flipped. Each group of eight bytes is followed by a byte
 * for its padding.
 */
function tablePrefix(id: number): string {
  const bytes = `74${(BigInt(id) + 2n ** 63n).toString(16).padStart(16, '0')}`;
  return `${bytes.slice(0, 16)}ff${bytes.slice(16).padEnd(16, '0')}f8`;
}
