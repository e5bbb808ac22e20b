/** Builds and compresses strings of bytes. */

import { deflateSync, strFromU8, strToU8 } from 'fflate/browser';

/** A string in which each character is one byte. Such strings are cheap to join, and sort as RocksDB's keys do. */
export type Bytes = string;

export const byte = String.fromCharCode;

const isAscii = (text: string) => !/[\x80-\uffff]/.test(text);

export function utf8Of(text: string): Bytes {
  return isAscii(text) ? text : strFromU8(strToU8(text), true);
}

/** Decodes UTF-8. A bad byte becomes U+FFFD. */
export function textOf(bytes: Bytes): string {
  return isAscii(bytes) ? bytes : strFromU8(strToU8(bytes, true));
}

/** Returns whether bytes are valid UTF-8. A row may well hold U+FFFD itself, so that does not count against them. */
export const isUtf8 = (bytes: Bytes) => bytes.includes('\xef\xbf\xbd') || !textOf(bytes).includes('\ufffd');

export function fromHex(digits: string): Bytes {
  const bytes = new Uint8Array(digits.length >> 1);
  return strFromU8(
    bytes.map((_, at) => Number.parseInt(digits.slice(2 * at, 2 * at + 2), 16)),
    true,
  );
}

/** Returns the lowest `length` bytes of a number, at most four. */
export function littleEndian(value: number, length: number): Bytes {
  let bytes = '';
  for (let at = 0; at < length; at++) bytes += byte((value >>> (8 * at)) & 255);
  return bytes;
}

const view = new DataView(new ArrayBuffer(8));

export function eightBytes(value: bigint, order: 'big' | 'little' = 'big'): Bytes {
  view.setBigUint64(0, value, order === 'little');
  return littleEndian(view.getUint32(0, true), 4) + littleEndian(view.getUint32(4, true), 4);
}

export function bitsOfDouble(value: number): bigint {
  view.setFloat64(0, value);
  return view.getBigUint64(0);
}

export const signBit = 1n << 63n;

/** Returns a signed integer in a form that sorts by its bytes. */
export const sortable = (value: bigint) => eightBytes(value ^ signBit);

export function varint(value: number): Bytes {
  return value < 128 ? byte(value) : byte((value & 127) | 128) + varint(value >>> 7);
}

/** Returns the "memcomparable" form: groups of eight bytes, each followed by 255 minus the zeros that fill it. */
export function padded(bytes: Bytes): Bytes {
  const rest = bytes.length % 8;
  const groups: Bytes[] = [];
  for (let at = 8; at <= bytes.length; at += 8) groups.push(bytes.slice(at - 8, at));
  groups.push(bytes.slice(bytes.length - rest).padEnd(8, '\0') + byte(247 + rest));
  return groups.join('\xff');
}

/** Returns the compressed size. On blocks of rows, deflate at level 6 comes close to TiKV's Zstandard. */
export function compressedLength(bytes: Bytes): number {
  return deflateSync(strToU8(bytes, true), { level: 6 }).length;
}
