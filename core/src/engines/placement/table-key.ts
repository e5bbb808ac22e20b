/** Finds the TiDB table that a key belongs to. Source: tikv/pd pkg/codec/codec.go, TableID. */
import { decodeKey } from './encoded-key';
import type { Key } from './model/key';

/** The letter `t`, with which the keys of tables start. Keys are hexadecimal text, with two digits for each byte. */
const tablePrefix = '74';
const idDigits = 16;

/** Returns the bytes of the table's id, or undefined if the key belongs to no table. */
export function tableIdOf(key: Key): Key | undefined {
  const decoded = decodeKey(key);
  if ('flaw' in decoded || !decoded.bytes.startsWith(tablePrefix)) return undefined;
  const id = decoded.bytes.slice(tablePrefix.length, tablePrefix.length + idDigits);
  return id.length === idDigits ? id : undefined;
}
