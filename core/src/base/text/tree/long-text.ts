/** A text that may be longer than any string: whoever has it gives it piece by piece, as often as it is asked for. */
export interface LongText {
  /** The text from an offset on, in UTF-16 units, to its end. Pieces have any length but 0. */
  readonly from: (offset: number) => Iterator<string, undefined>;
}

/** A text that is at hand as a whole. */
export function wholeText(text: string): LongText {
  return {
    *from(offset) {
      if (offset < text.length) yield offset === 0 ? text : text.slice(offset);
      return undefined;
    },
  };
}
