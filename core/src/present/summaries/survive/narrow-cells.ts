/** Gives the long cells of the table of `survive` their narrow forms, so that a terminal need not wrap them. */

import { formatIn, type Language, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { FailureResult } from '../../../model/results/results';
import { serviceBreach } from '../../../model/results/state';
import { width } from '../../../model/results/width';
import { type Table, toValue, type Value } from '../../summary';
import { markedValue } from '../parts';
import type { LevelFailures } from './level';

const messages = {
  below: tr('see below'),
  one: tr('one {level}'),
  effect: tr('If {failure} fails, {why}.'),
  example: tr('For {failure}, the worst case is {names}.'),
};

/** A wider cell leaves too little room for the repair. */
const maxServiceWidth = 46;

/** Returns the cell of one loss. If its text is a long clause, the narrow form leaves that to a sentence. */
export function narrowService(
  cell: Value,
  failure: FailureResult,
  levels: readonly LevelFailures[],
  language: Language,
): Value {
  const format = formatIn(language);
  const { status, reason: why } = serviceBreach(failure) ?? {};
  if (!status || !why || width(cell.text) <= maxServiceWidth || !cell.text.endsWith(why)) return cell;
  // Rows with the same effect share their sentence.
  const alike = levels.filter(({ one }) => one && serviceBreach(one.example)?.reason === why);
  if (alike.length === 0) return cell;
  const failures = listOf(
    alike.map(({ name }) => message(messages.one, { level: name })),
    'or',
  );
  const { text } = markedValue(status, format(messages.below));
  return { ...cell, narrow: { text, sentence: format(messages.effect, { failure: failures, why }) } };
}

/** Returns the table with a narrow form in which the fourth column, that of the examples, becomes sentences. */
export function withNarrowExamples({ columns, rows }: Table, language: Language): Table {
  const format = formatIn(language);
  const nothing = { text: '', sentence: '' };
  return {
    columns: columns.map((column, index) => (index === 3 ? { ...column, narrow: nothing } : column)),
    rows: rows.map((row) => {
      const [failure = '', , , names] = row.map((cell) => toValue(cell).text);
      if (!names) return row;
      const sentence = format(messages.example, { failure, names });
      return row.with(3, { text: names, narrow: { ...nothing, sentence } });
    }),
  };
}
