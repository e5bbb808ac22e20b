/** Builds the comparison of the stores and the list of causes, with which `why` answers if something is odd. */

import { causeTopic } from '../../../answers/diagnosis/points';
import { groupBy } from '../../../base/collections/maps';
import type { Language } from '../../../base/messages/catalogues';
import type { Message, Template } from '../../../base/messages/message';
import { formatIn, message, render, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import { printNumber, printShare } from '../../../base/units/print';
import type { Topic } from '../../../model/results/statements/remark';
import type {
  CauseResult,
  ComparedStore,
  MarkedSymptom,
  SymptomName,
  SymptomResult,
} from '../../../model/results/symptom';
import { isHarmless } from '../../../model/results/symptom';
import type { WhyResult } from '../../../model/results/why-result';
import type { Cell, Statement, Table } from '../../summary';
import { barCell, leftColumn, markedValue, rightColumn, statementsOf } from '../parts';

const messages = {
  store: tr('Store'),
  leaders: tr('Leaders'),
  regions: tr('Regions'),
  fill: tr('Disk usage'),
  more: tr('and {count} more'),
  because: tr('{symptom}: {cause}'),
  noProof: tr('The input does not show the cause.'),
  notMoved: tr('The input does not show why PD has not moved or rebuilt these replicas.'),
  waste: tr('The input does not show whether space is wasted. Some space could be taken by {causes}.'),
  onlyCause: tr('It may be {causes}.'),
  likeliest: tr('The likeliest causes are {causes}.'),
  sameCause: tr('This has the same cause.'),
  perhapsSame: tr('The cause may be the same.'),
  sameOrOther: tr('The cause may be the same, or else {causes}.'),
  oneMore: tr('Store {stores} is in the same situation.'),
  severalMore: tr('The stores {stores} are in the same situation.'),
  appliesToOne: tr('This explanation is about store {stores}.'),
  appliesToAll: tr('This applies to the stores {stores}.'),
  unseen: tr('Other possible causes are {causes}.'),
  ruledOut: tr('These causes were ruled out: {causes}.'),
  sentence: tr('{symptom}.'),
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

/** The first screen has a line for so many odd stores, usual stores and unseen causes, and names so many alike stores. */
const shownCounts = { odd: 3, usual: 2, unseen: 3, named: 4 };

const isAboutRepair = (what: SymptomName) => what === 'not-repaired' || what === 'not-leaving';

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

/** Returns the topic that a cause shares with the obstacle or the stuck Regions that prove it. */
export function topicOfCause({ id, code = id }: CauseResult): Topic {
  return causeTopic(code);
}

/**
 * Returns the symptoms with their causes. Stores that share their causes are joined. If the headline has the first
 * symptom, its cause is the reason. Every other symptom is a further problem. `reasons` are the causes that are given already.
 */
export function symptomStatements(
  symptoms: readonly SymptomResult[],
  isInHeadline: boolean,
  reasons: readonly Topic[],
): Statement[] {
  const told = new Set(reasons);
  const groups = groupBy(symptoms, ({ what, causes }) => `${what} ${causes.map(({ status }) => status)}`);
  return [...groups.values()].flatMap(([symptom, ...others], at): Statement[] => {
    const { found, possible, further, ruledOut } = causeWords(symptom, at > 0 ? symptoms[0] : undefined);
    const stores = storeNames(others);
    const likewise =
      others.length > 0 && message(others.length === 1 ? messages.oneMore : messages.severalMore, { stores });
    const sentence = message(messages.sentence, { symptom: symptom.text });
    const topic = `symptoms:${at}` as const;
    const leads = isInHeadline && at === 0;
    const details = [
      ...statementsOf({ id: 'further-causes', topic, part: 'why' }, further),
      ...statementsOf({ id: 'ruled-out', topic, part: 'why' }, ruledOut),
    ];
    const fresh = found.filter((cause) => !told.has(topicOfCause(cause)));
    if (leads) for (const cause of found) told.add(topicOfCause(cause));
    if (!leads) {
      const causes =
        found.length > 0 && fresh.length === 0
          ? [message(messages.sameCause)]
          : fresh.map(({ text }) => text);
      const text = paragraph([sentence, ...causes, possible ?? '', likewise || '']);
      const status = isHarmless(symptom) ? 'ok' : 'warning';
      // Alone, the details would not say which symptom they are about.
      const rest = details.length > 0 && paragraph([sentence, ...details.map(({ text }) => text)]);
      return [
        {
          id: 'symptom',
          topic,
          part: 'also',
          rank: at === 0 && status !== 'ok' ? 'vital' : 'main',
          status,
          text,
        },
        ...statementsOf({ id: 'ruled-out', topic, part: 'why' }, rest),
      ];
    }
    // A headline that counts several stores names none of them.
    const isCounted = symptoms.some(
      (one) =>
        one !== symptom &&
        one.what === symptom.what &&
        one.subject !== symptom.subject &&
        isHarmless(one) === isHarmless(symptom),
    );
    const areAlike = others.length > 0 && others.every((one) => causeTexts(one) === causeTexts(symptom));
    const scope = areAlike
      ? message(messages.appliesToAll, { stores: storeNames([symptom, ...others]) })
      : paragraph([message(messages.appliesToOne, { stores: symptom.subject }), likewise || '']);
    return [
      ...found.map(
        (cause, index): Statement => ({
          id: 'cause',
          topic: topicOfCause(cause),
          part: index === 0 ? 'reason' : 'why',
          rank: 'vital',
          text: cause.text,
        }),
      ),
      ...statementsOf({ id: 'possible-causes', topic, part: 'reason', rank: 'vital' }, possible),
      ...statementsOf(
        { id: 'likewise', topic: 'symptoms:others', part: 'reason', rank: 'vital' },
        isCounted && scope,
      ),
      ...details,
    ];
  });
}

function storeNames(symptoms: readonly SymptomResult[]): Message {
  return abbreviatedList(
    symptoms.map(({ subject }) => subject),
    shownCounts.named,
  );
}

const causeTexts = ({ causes }: SymptomResult) => causes.map(({ text }) => text).join();

type CauseWords = Record<'found' | 'likeliest', readonly CauseResult[]> &
  Record<'possible' | 'further' | 'ruledOut', Message | undefined>;

/**
 * Returns the causes that were found, the harmful ones first. Without any, `possible` names the likeliest unseen ones.
 * It does not repeat those of the `first` symptom of the screen.
 */
function causeWords({ what, causes }: SymptomResult, first?: SymptomResult): CauseWords {
  const having = (wanted: CauseResult['status']) => causes.filter(({ status }) => status === wanted);
  const found = having('found').sort((a, b) => Number(a.harmless) - Number(b.harmless));
  const unseen = having('unseen');
  // What fills a disk has only a few causes, and none is likelier than another.
  const count = found.length > 0 ? 0 : what === 'disk-use' ? unseen.length : shownCounts.unseen;
  const sentence = (template: Template, listed: readonly CauseResult[], conjunction?: 'or') =>
    listed.length === 0
      ? undefined
      : message(template, {
          causes: listOf(
            listed.map(({ name }) => name),
            conjunction,
          ),
        });
  const likeliest = unseen.slice(0, count);
  const named = first ? causeWords(first).likeliest : [];
  const fresh = likeliest.filter(({ id }) => named.every((one) => one.id !== id));
  const possible =
    fresh.length < likeliest.length && what !== 'disk-use'
      ? (sentence(messages.sameOrOther, fresh, 'or') ?? message(messages.perhapsSame))
      : what === 'disk-use'
        ? sentence(messages.waste, likeliest, 'or')
        : paragraph([
            message(isAboutRepair(what) ? messages.notMoved : messages.noProof),
            sentence(likeliest.length === 1 ? messages.onlyCause : messages.likeliest, likeliest) ?? '',
          ]);
  return {
    found,
    likeliest,
    possible: found.length > 0 ? undefined : possible,
    further: sentence(messages.unseen, unseen.slice(count)),
    ruledOut: sentence(messages.ruledOut, having('ruled-out')),
  };
}

export interface SymptomHint {
  readonly subject: string;
  /** Alternative labels, from the longest to the shortest. */
  readonly labels: readonly string[];
  /** The labels without the store, for a line that stands for only that one. */
  readonly unnamedLabels: readonly string[];
  readonly reasons: readonly string[];
}

/** Returns a symptom as the editor shows it on the line of its store. */
export function symptomHint(symptom: MarkedSymptom, language: Language): SymptomHint {
  const { subject, text, short = text, unnamed = { text, short }, causes } = symptom;
  const format = formatIn(language);
  const isCalm = isHarmless(symptom);
  const cause = causes.find(({ status, harmless }) => status === 'found' && harmless === isCalm);
  const { found, possible, further } = causeWords(symptom);
  const labelsOf = (whole: string, brief: string, name?: string) => {
    const because = (words?: string) =>
      cause ? (words ? format(messages.because, { symptom: words, cause: cause.name }) : cause.name) : [];
    // If Regions are stuck, the cause explains why they are still on the store, so the whole text must stay.
    const withCause = (isAboutRepair(symptom.what) ? [whole] : [whole, brief, name]).flatMap(because);
    return [...withCause, whole, brief].map((label) => (isCalm ? label : markedValue('warning', label).text));
  };
  return {
    subject,
    labels: labelsOf(text, short, subject),
    unnamedLabels: labelsOf(unnamed.text, unnamed.short),
    reasons: [
      format(messages.sentence, { symptom: text }),
      ...found.map(({ harmless, text }) => markedValue(harmless ? 'ok' : 'warning', text).text),
      ...(possible ? [render(paragraph([possible, further ?? '']), language)] : []),
    ],
  };
}
