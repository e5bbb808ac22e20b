/** Builds the summary of the `compare` command: the table, with the sentences above and below it. */

import { shellWord } from '../../../answers/actions/shell';
import { groupBy } from '../../../base/collections/maps';
import { formatIn, type Language, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { statusMarks } from '../../../model/results/outcome';
import type { CompareResult } from '../../../model/results/proposal/compare-result';
import { isDetailCell, legacyStatements } from '../../legacy';
import type { Summary, Value } from '../../summary';
import { expectedNotes, guessText } from '../parts';
import { compareTable, isEqualRow } from './table';
import { compareWaits } from './waits';

const messages = {
  unfold: tr('--all shows the rest.'),
  writeFiles: tr('Write its files with --output DIR.'),
  seeSteps: tr('Plan the change.'),
};

export interface CompareSummaryOptions {
  /** True to leave out the equal rows and the details, and to say so. */
  readonly folds?: boolean;
  /** The flags that the suggested command repeats. */
  readonly flags?: readonly string[];
  /** The path to which the topology of the last option was written. */
  readonly written?: string | undefined;
}

/** Returns the table, and the notes below it. */
export function compareSummary(
  result: CompareResult,
  language: Language,
  { flags = [], written, folds }: CompareSummaryOptions = {},
): Summary {
  const { outcome, options } = result;
  const format = formatIn(language);
  const table = compareTable(result, language);
  const rows = table.rows.filter((row) => !folds || !(isEqualRow(row) || isDetailCell(row[0])));
  const notes = compareNotes(result, language);
  const shownNotes = notes.filter(({ isDetail }) => !folds || !isDetail);
  const isFolded = rows.length < table.rows.length || shownNotes.length < notes.length;
  const [today] = options;
  const last = options.findLast(({ change }) => change !== null && (change.steps > 0 || !change.ok));
  const wanted = last?.edits ? written : last?.name;
  const seeSteps = today &&
    wanted && {
      title: format(messages.seeSteps),
      commands: [['regionwise', 'change', today.name, wanted, ...flags].map(shellWord).join(' ')],
    };
  const writeFiles = options.at(-1)?.edits &&
    written === undefined && { title: format(messages.writeFiles), commands: [] };
  const next = writeFiles || seeSteps;
  return {
    outcome,
    subject: [
      // On a first screen, the paths and the edits stand in the command above it.
      ...(folds ? [] : options.flatMap(({ name, edits }) => edits ?? name)),
      ...(result.data === undefined ? [] : [result.data]),
    ],
    ...(rows.length > 0 && { table: { ...table, rows } }),
    statements: legacyStatements({
      explanation: compareCaveats(result, language),
      notes: [...shownNotes, ...(isFolded ? [{ text: format(messages.unfold) }] : [])],
      next: next ? [next] : [],
    }),
    sections: () => [],
  };
}

/** Returns the sentences that stand directly under the headline: the waits, and the guesses behind a mark or an edit. */
function compareCaveats(result: CompareResult, language: Language): string | undefined {
  const { options } = result;
  const guess = options.findLast(({ outcome }) => outcome.guess)?.outcome.guess;
  const sentences = [
    ...compareWaits(result, language),
    ...(guess ? [guessText(guess, language)] : []),
    ...(options.at(-1)?.caveats ?? []),
  ];
  return sentences.join(punctuation(language).sentence) || undefined;
}

/** Returns the bad verdicts that the headline does not give, each once, and why an option has no change plan. */
export function compareTroubles(result: CompareResult, language: Language): Value[] {
  const { colon, comma } = punctuation(language);
  const [, ...columns] = compareTable(result, language).columns;
  const troubles = result.options.flatMap(({ outcome: { status, headline }, problem, isPending }, index) =>
    isPending || status === 'ok' ? [] : { status, index, text: problem ?? headline },
  );
  return [
    ...[...groupBy(troubles, ({ status, text }) => status + text).values()].flatMap((alike) => {
      const [{ status, text }] = alike;
      const isLast = alike.some((one) => one.index === result.options.length - 1);
      if (isLast && result.outcome.headline.endsWith(text)) return [];
      const names = alike.map((one) => columns[one.index]?.title).join(comma);
      // The table shows what is wrong today, and the headline says that the proposal ends it.
      const isDetail = result.outcome.status === 'ok' && alike.every(({ index }) => index === 0);
      return { text: `${statusMarks[status]} ${names}${colon}${text}`, status, isDetail };
    }),
    ...result.options.flatMap(({ noChange }) => (noChange === undefined ? [] : { text: noChange })),
  ];
}

/** Returns the troubles of the options, and then the notes on the edits. */
export function compareNotes(result: CompareResult, language: Language): Value[] {
  const notes = new Set(result.options.flatMap((option) => option.notes ?? []));
  const details = result.options.flatMap((option) => option.details ?? []);
  return [
    ...expectedNotes(result),
    ...compareTroubles(result, language),
    ...[...notes].map((text) => ({ text, isDetail: details.includes(text) })),
  ];
}
