/**
 * Describes a cursor in a file that is being typed: the keys above it, and whether it is in a key or a value. An
 * unfinished line is not valid YAML, so the cursor is derived from indentation and brackets only.
 */
/** The content of a map that encloses the cursor. */
export interface EnclosingMap {
  /** The map's keys as written, except for the key at the cursor. */
  readonly keys: readonly string[];
  /** The keys of the map and of its nested maps, as dotted paths relative to the map. */
  readonly dottedKeys: readonly string[];
  /** The scalar values of the map by key, without quotes. */
  readonly values: ReadonlyMap<string, string>;
}

export interface Cursor {
  /** The keys from the root, with `[]` for a list item. */
  readonly path: readonly string[];
  readonly side: 'key' | 'value';
  /** The part of the word before the cursor, without quotes. */
  readonly typed: string;
  /** The start offset of the word. */
  readonly from: number;
  /** The end offset of the word, which may be after the cursor. */
  readonly to: number;
  /** The other keys of the same map, before and after the cursor. */
  readonly siblingKeys: readonly string[];
  /** The enclosing maps: the file's root first, and then one for each step of `path`. */
  readonly enclosingMaps: readonly EnclosingMap[];
  /** The opening quote of the word, or an empty string. */
  readonly quote: '' | '"' | "'";
  /** True inside brackets or braces. */
  readonly isFlow: boolean;
  /** True inside embedded TOML. The TOML tables and keys then continue `path`. */
  readonly isToml: boolean;
  /** True if a colon, or `=` in TOML, follows the word. */
  readonly hasColon: boolean;
  /** True if only the dash of a list item precedes the word on its line. */
  readonly isItem: boolean;
  /** The indentation of the cursor's line. */
  readonly column: number;
}

/** A cursor with the offsets of the outermost list item that contains it. */
export interface FoundCursor extends Cursor {
  readonly item: { readonly from: number; readonly to: number } | undefined;
}
