import type { RandomStream } from '#core/base/random';

/** What a reader of ours and its reference make of one text, where that is not the same. */
export interface Difference {
  readonly ours: string;
  readonly reference: string;
}

/** A reader of ours with something simpler or better known that says what it should answer. */
export interface Reader {
  readonly name: string;
  /** Of so many texts in all readers' turns; quick ones read more. */
  readonly share: number;
  /** A text by grammar, or one of the corpus changed: the same numbers give the same text. */
  readonly draw: (random: RandomStream, corpus: readonly string[]) => string;
  readonly compare: (text: string) => Difference | undefined;
}

/** Two answers, where they differ. */
export function differs(ours: string, reference: string): Difference | undefined {
  return ours === reference ? undefined : { ours, reference };
}
