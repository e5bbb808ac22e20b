/** A text that may be too long for one string. It can be read in chunks any number of times. */
export interface LongText {
  /** Returns the text from an offset (in UTF-16 units) to the end, as non-empty chunks. */
  readonly from: (offset: number) => Iterator<string, undefined>;
}

/** Wraps a string as a `LongText`. */
export function wholeText(text: string): LongText {
  return chunkedText([text]);
}

/** Wraps chunks that can be iterated more than once as a `LongText`. */
export function chunkedText(chunks: Iterable<string>): LongText {
  return {
    *from(offset) {
      let toSkip = offset;
      for (const chunk of chunks) {
        if (toSkip < chunk.length) yield chunk.slice(toSkip);
        toSkip = Math.max(0, toSkip - chunk.length);
      }
      return undefined;
    },
  };
}
