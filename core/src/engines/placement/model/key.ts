/**
 * A key as lower-case hexadecimal text, so that strings compare as the bytes do. The empty string is the start of the
 * key space if it is a start key, and the end of the key space if it is an end key.
 */
export type Key = string;

/** Returns true if a key is before the end key of a range. */
export function beforeEnd(key: Key, end: Key): boolean {
  return end === '' || key < end;
}

/** Returns true if the end key `inner` is at or before the end key `outer`. */
export function endsWithin(inner: Key, outer: Key): boolean {
  return outer === '' || (inner !== '' && inner <= outer);
}
