/**
 * Decodes TiKV's memcomparable keys: groups of eight bytes, each followed by a marker byte, which is 0xff minus the
 * number of padding zeros in the group. A `Key` is hexadecimal text, with two digits for each byte. Source: tikv/pd
 * pkg/codec/codec.go, DecodeBytes.
 */
import type { Key } from './model/key';

export type KeyEncodingError = 'too-short' | 'marker' | 'padding';

const groupBytes = 8;
const fullMarker = 0xff;

/** Returns the decoded bytes, or the reason why the key is not a valid encoding. Ignores bytes after the last group. */
export function decodeKey(key: Key): { readonly bytes: Key } | { readonly flaw: KeyEncodingError } {
  const groupDigits = 2 * (groupBytes + 1);
  let bytes = '';
  for (let offset = 0; ; offset += groupDigits) {
    const group = key.slice(offset, offset + groupDigits);
    if (group.length < groupDigits) return { flaw: 'too-short' };
    const paddingBytes = fullMarker - Number.parseInt(group.slice(-2), 16);
    if (paddingBytes > groupBytes) return { flaw: 'marker' };
    const dataDigits = 2 * (groupBytes - paddingBytes);
    bytes += group.slice(0, dataDigits);
    if (paddingBytes === 0) continue;
    return /^0*$/.test(group.slice(dataDigits, -2)) ? { bytes } : { flaw: 'padding' };
  }
}
