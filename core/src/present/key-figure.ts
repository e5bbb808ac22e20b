/** Defines the large figures of the report. The status bar and the lenses show the same ones. */

import { type Language, render, type Wording } from '../base/messages/message';
import type { OutcomeStatus } from '../model/results/outcome';

/** One figure that is read at a glance, such as `Disks`, `55 %`, `full`, `6.6 of 12 TB`. */
export interface KeyFigure<Text extends Wording = Wording> {
  /** Says which figure this is, in every language. */
  readonly id: string;
  /** What the figure measures, in one to four words. */
  readonly label: Text;
  /** A number with its unit, or one or two words. About ten characters fit. */
  readonly value: Text;
  /** A word in smaller type after the value, such as `full` or `USD`. */
  readonly suffix?: Text | undefined;
  /** A few words below the value that say when it holds, or what it rests on. */
  readonly note?: Text | undefined;
  /** The figure inside a line of text, such as `18 s of downtime`. Absent if it is not worth a place there. */
  readonly clause?: Wording | undefined;
  /** Set for trouble, and for good news that answers the question. Other figures have no colour. */
  readonly status?: OutcomeStatus | undefined;
  /** The keys of the plan file that would replace an assumed value. The note then says what is assumed. */
  readonly assumedKeys?: readonly string[] | undefined;
}

/** Returns a figure with all its texts in one language. */
export function wordedFigure(figure: KeyFigure, language: Language): KeyFigure<string> {
  const worded = (text: Wording) => (typeof text === 'string' ? text : render(text, language));
  const { label, value, suffix, note } = figure;
  return {
    ...figure,
    label: worded(label),
    value: worded(value),
    suffix: suffix && worded(suffix),
    note: note && worded(note),
  };
}
