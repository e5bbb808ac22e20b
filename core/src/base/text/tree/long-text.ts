/** A text that may be too long for one string. It can be read in chunks any number of times. */
export interface LongText {
  /** Returns the text from an offset (in UTF-16 units) to the end, as non-empty chunks. */
  readonly from: (offset: number) => Iterator<string, undefined>;
}

/** Wraps a string as a `LongText`. */
export function wholeText(text: string): LongText {
  return {
    *from(offset) {
      if (offset < text.length) yield offset === 0 ? text : text.slice(offset);
      return undefined;
    },
  };
}
