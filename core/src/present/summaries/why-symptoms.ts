/** Builds the comparison of the stores and the list of causes, with which `why` answers if something is odd. */

import { groupBy } from '../../base/collections/maps';
import type { Language } from '../../base/messages/catalogues';
import type { Template } from '../../base/messages/message';
import { formatIn, render, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { punctuation } from '../../base/messages/punctuation';
import { printNumber, printShare } from '../../base/units/print';
import type { CauseResult, ComparedStore, SymptomName, SymptomResult } from '../../model/results/symptom';
import { isHarmless } from '../../model/results/symptom';
import type { WhyResult } from '../../model/results/why-result';
import type { Cell, Table, Value } from '../summary';
import { barCell, leftColumn, markedValue, rightColumn } from './parts';

const messages = {
  store: tr('Store'),
  leaders: tr('Leaders'),
  regions: tr('Regions'),
  fill: tr('Disk usage'),
  more: tr('{count} more'),
  possible: tr('Possible cause: {causes}'),
  allPossible: tr('Possible causes: {causes}.'),
  because: tr('{symptom}: {cause}'),
  unseen: tr('Other possible causes: {causes}.'),
  ruledOut: tr('Ruled out: {causes}.'),
  likewise: tr('The same goes for {stores}.'),
  also: tr('{symptom}.'),
};

type Measure = 'leaders' | 'regions' | 'fill';

const measures: Readonly<Record<SymptomName, Measure>> = {
  ...{ 'few-leaders': 'leaders', 'many-leaders': 'leaders', fuller: 'fill', 'disk-use': 'fill' },
  ...{
    'few-regions': 'regions',
    'many-regions': 'regions',
    'not-leaving': 'regions',
    'not-repaired': 'regions',
  },
};

/** The first screen has a line for so many odd stores, usual stores and unseen causes. */
const shownCounts = { odd: 3, usual: 2, unseen: 3 };

function shownFigure(store: ComparedStore, measure: Measure): number | null {
  const isLacked = { leaders: store.lacksLeaders, regions: store.lacksRegions, fill: false }[measure];
  return isLacked ? null : store[measure];
}

/** Returns the odd stores beside some usual ones. The figure of the worst symptom has bars. */
export function storesTable({ symptoms = [], compared = [] }: WhyResult, language: Language): Table {
  const format = formatIn(language);
  const barred = measures[symptoms[0]?.what ?? 'fuller'];
  const subjects = new Set(symptoms.map(({ subject }) => subject));
  const odd = [...subjects]
    .slice(0, shownCounts.odd)
    .flatMap((subject) => compared.find(({ address }) => address === subject) ?? []);
  const usual = compared.filter(({ address }) => !subjects.has(address)).slice(0, shownCounts.usual);
  const shown = [...odd, ...usual];
  const longest = barred === 'fill' ? 1 : Math.max(1, ...shown.map((store) => store[barred]));
  const columns = (['leaders', 'regions', 'fill'] as const).toSorted(
    (a, b) => Number(a === barred) - Number(b === barred),
  );
  const print = (measure: Measure, value: number | null) =>
    value === null
      ? '?'
      : measure === 'fill'
        ? render(printShare(value, 'rough'), language)
        : printNumber(value);
  const rows = shown.map((store): Cell[] => [
    { text: store.address, note: store.place || undefined },
    ...columns.map((measure) => print(measure, shownFigure(store, measure))),
    barCell(Math.min(1, Math.max(0, (store[barred] ?? 0) / longest))),
  ]);
  const rest = compared.length - shown.length;
  return {
    columns: [
      leftColumn(format(messages.store)),
      ...columns.map((measure) => rightColumn(format(messages[measure]))),
      leftColumn(''),
    ],
    rows: rest > 0 ? [...rows, [format(messages.more, { count: rest }), '', '', '', '']] : rows,
  };
}

/** Returns the causes of each symptom. Stores that share their causes are joined. The headline has the first symptom. */
export function causeNotes(
  symptoms: readonly SymptomResult[],
  headline: string,
  language: Language,
): Value[] {
  const format = formatIn(language);
  const groups = groupBy(symptoms, ({ what, causes }) => `${what} ${causes.map(({ status }) => status)}`);
  return [...groups.values()].flatMap(([{ what, text: symptom, causes }, ...others]): Value[] => {
    const stores = abbreviatedList(
      others.map(({ subject }) => subject),
      3,
    );
    return [
      ...(headline.startsWith(symptom) ? [] : [{ text: format(messages.also, { symptom }) }]),
      ...causeLines(causes, language, what === 'disk-use'),
      ...(others.length > 0 ? [{ text: format(messages.likewise, { stores }) }] : []),
    ];
  });
}

/**
 * Returns the causes that were found. Without any, it returns the likeliest unseen ones, and names the rest.
 * `isBrief` lists all unseen ones in one sentence, which leaves the screen room for the parts of a disk.
 */
function causeLines(causes: readonly CauseResult[], language: Language, isBrief = false): Value[] {
  const having = (wanted: CauseResult['status']) => causes.filter(({ status }) => status === wanted);
  const [found, unseen] = [having('found'), having('unseen')];
  if (found.length > 0)
    return found.map(({ harmless, text }) => markedValue(harmless ? 'ok' : 'warning', text));
  const sentence = (template: Template, listed: readonly CauseResult[]) =>
    listed.length === 0
      ? []
      : [
          formatIn(language)(template, {
            causes: listed.map(({ name }) => name).join(punctuation(language).semicolon),
          }),
        ];
  if (isBrief) return sentence(messages.allPossible, unseen).map((text) => markedValue('unknown', text));
  return [
    ...unseen
      .slice(0, shownCounts.unseen)
      .flatMap((cause) => sentence(messages.possible, [cause]))
      .map((text) => markedValue('unknown', text)),
    ...sentence(messages.unseen, unseen.slice(shownCounts.unseen)).map((text) => ({ text })),
    ...sentence(messages.ruledOut, having('ruled-out')).map((text) => ({ text, isDetail: true })),
  ];
}

export interface SymptomHint {
  readonly subject: string;
  /** Alternative labels, from the longest to the shortest. */
  readonly labels: readonly string[];
  readonly reasons: readonly string[];
}

/** Returns a symptom as the editor shows it on the line of its store. */
export function symptomHint(symptom: SymptomResult, language: Language): SymptomHint {
  const { subject, text, causes } = symptom;
  const format = formatIn(language);
  const isCalm = isHarmless(symptom);
  const cause = causes.find(({ status, harmless }) => status === 'found' && harmless === isCalm);
  // The first clause has the store's own figure. If Regions are stuck, the cause explains the second clause, which must stay.
  const isStuck = symptom.what === 'not-repaired' || symptom.what === 'not-leaving';
  const [brief = text] = text.split(/, |，/);
  const labels = (isStuck ? [text] : [text, brief, subject]).flatMap((symptom) =>
    cause ? format(messages.because, { symptom, cause: cause.name }) : [],
  );
  return {
    subject,
    labels: [...labels, text, brief].map((label) => (isCalm ? label : markedValue('warning', label).text)),
    reasons: [
      format(messages.also, { symptom: text }),
      ...causeLines(causes, language).map((line) => line.text),
    ],
  };
}
