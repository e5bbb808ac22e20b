/**
 * Encodes a table's keys in the format of PD's placement rules. Sources: pingcap/tidb pkg/tablecodec, pkg/util/codec
 * (EncodeInt, EncodeBytes).
 */
import type { KeyRange } from '../../engines/placement/ranges';

/** Returns the key range of all rows and indexes of the table with this id. */
export function tableRange(id: number): KeyRange {
  return { startKey: tablePrefix(id), endKey: tablePrefix(id + 1) };
}

/**
 * Returns the first key of a table, in hexadecimal. The raw key is `t` (0x74) and the id as eight bytes with the sign
 * bit flipped. TiKV's encoding pads it to groups of eight bytes, and follows each group with 0xff minus the number of
 * padding bytes: `ff` for the first group, and `f8` for the second.
 */
function tablePrefix(id: number): string {
  const rawKeyHex = `74${(BigInt(id) + 2n ** 63n).toString(16).padStart(16, '0')}`;
  return `${rawKeyHex.slice(0, 16)}ff${rawKeyHex.slice(16).padEnd(16, '0')}f8`;
}
