/** Builds the small form that adds, changes or removes one event of a plan. For bytes, it also asks for an unknown disk size. */

import { type Language, type Message, message, type Template, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { stringText } from '../../base/text/edit/render';
import { asSequence } from '../../base/text/tree/walk';
import { type Day, firstYear, readingsOfDay } from '../../base/units/day';
import { printDay } from '../../base/units/print-day';
import { newItem, type PlanEntry, planNodeAt, withPlanEntries } from '../../input/formats/plan/entries';
import { dataMeasures, offeredKinds, sizeKinds } from '../../input/formats/plan/other-sizes';
import { typedEntry } from '../../input/formats/plan/typed';
import { describeCluster } from '../../model/description/describe';
import type { InputFile } from '../../workspace/files';
import { choice } from '../new/question';
import { problemInEmptyPlan, withoutNewError } from './ask';
import { dataEntryOf, dataTitles } from './data-fields';
import { type AnswerField, type FieldDefinition, scaledAmount, toField, writtenAt } from './field';
import { hardwareQuestions } from './hardware';
import { acceptWithEntries, type PlanAnswers, type PlannedCluster } from './question';

const eventsPath = ['workload', 'events'];

/** Returns the key with which a chip opens the form of an event. Without an index, the form adds one. */
export function eventKey(index?: number): string {
  return `workload.events[${index ?? ''}]`;
}

/** Returns the index of the event that one of the keys names, or `newItem`. Undefined if none names an event. */
export function eventIndexOf(keys: readonly string[]): number | undefined {
  const [index] = keys.flatMap((key) => /^workload\.events\[(\d*)\]$/.exec(key)?.[1] ?? []);
  return index === '' ? newItem : index === undefined ? undefined : Number(index);
}

const messages = {
  noDay: tr('Enter the first day, such as {day}.'),
  noChange: tr('Enter the data or the QPS that the event adds, or both.'),
  tooEarly: tr('The figures of the plan file are from {day}, so they include an earlier event already.'),
  blocked: tr('This event cannot be changed here. Edit it in the plan file.'),
};

type Part = 'name' | 'from' | 'until' | 'data' | 'kind' | 'disk' | 'qps' | 'remove';

const looks: Readonly<Record<Part, Partial<FieldDefinition> & { readonly title: Template }>> = {
  name: { title: tr('Name'), hint: tr('For the chart and the purchase request.') },
  from: { title: tr('First day'), hint: tr('Such as 2027-11-11 or 11 November 2027.'), isRequired: true },
  until: { title: tr('Last day'), hint: tr('If this is empty, the change stays.') },
  data: { title: dataTitles.data, hint: tr('Such as 2 TB, or -500 GB for a delete.') },
  kind: {
    title: dataTitles.kind,
    kind: 'buttons',
    choices: offeredKinds.map((kind) => choice(kind, dataMeasures[kind].words)),
    isJoined: true,
  },
  disk: {
    title: tr('Size of a TiKV disk'),
    hint: tr('No file gives it. Without it, nothing can tell when this data fills the disks.'),
    example: '2 TB',
  },
  qps: { title: tr('QPS'), hint: tr('Added QPS such as 20k, or a factor such as 3x.') },
  remove: { title: tr('Remove this event'), kind: 'switch' },
};

export interface EventFormOptions {
  readonly plan: InputFile;
  /** The event's index in the plan, or `newItem`. */
  readonly index: number;
  readonly answers: PlanAnswers;
  readonly today: Day;
  readonly language: Language;
}

/**
 * Returns the fields of an event, and the plan's new text. An event is written as a whole: while one of its fields has
 * a problem, the text stays as it is.
 */
export function answerEventForm(
  { cluster, plan }: PlannedCluster,
  { plan: file, index: wanted, answers, today, language }: EventFormOptions,
): { readonly fields: readonly AnswerField[]; readonly text: string } {
  const index = asSequence(planNodeAt(plan?.root, eventsPath))?.items[wanted] ? wanted : newItem;
  const path = [...eventsPath, index];
  const written = (key: string) => writtenAt(plan, [...path, key].join('.'));
  const { subject } = describeCluster(cluster, plan).demand;
  const { initial, shown } = dataEntryOf(plan, {}, subject.replicas);
  const statedKind = sizeKinds.find((kind) => written(kind) !== '') ?? initial;
  const stated: Record<Part, string> = {
    name: written('name'),
    from: written('from'),
    until: written('until'),
    data: scaledAmount(written(statedKind), 'bytes', shown(statedKind), 4) ?? written(statedKind),
    kind: statedKind,
    disk: '',
    qps: written('qps'),
    remove: '',
  };
  const typed = (part: Part) => (answers[`event.${part}`] ?? stated[part]).trim();
  const isChanged = (part: Part) => typed(part) !== stated[part].trim();
  const kind = sizeKinds.find((one) => one === typed('kind')) ?? statedKind;
  const isRemoved = index !== newItem && isChanged('remove');
  // The described cluster includes the dumps, which also give the size of the disks.
  const diskQuestion =
    typed('data') === '' || isRemoved
      ? undefined
      : hardwareQuestions(subject).find(({ id, isOpen }) => id === 'hardware.tikv.disk' && isOpen);
  const isShown: Partial<Record<Part, boolean>> = {
    remove: index !== newItem,
    disk: diskQuestion !== undefined,
  };
  const parts = (Object.keys(looks) as Part[]).filter((part) => isShown[part] ?? true);
  const disk = typed('disk') === '' ? undefined : diskQuestion?.entries(typed('disk').normalize('NFKC'));
  const diskEntries = disk?.ok ? disk.result : [];

  const entry = (key: string, yaml: string): PlanEntry => ({ path: [...path, key], yaml });
  const figure = (key: string, text: string) => (text ? typedEntry([...path, key], text) : entry(key, ''));
  const day = (part: 'from' | 'until') => {
    const [only, other] = readingsOfDay(typed(part));
    // Any other text stays as typed, so that the plan's reader says what is wrong with it.
    return entry(part, only && !other ? only : typed(part) && stringText(typed(part)));
  };
  const signed = (part: Part) =>
    typed(part)
      .replace(/^[+＋]\s*/, '')
      .replace(/^[−–－]/, '-');
  const amount = signed('data');
  const entries = {
    name: entry('name', typed('name') && stringText(typed('name'))),
    from: day('from'),
    until: day('until'),
    data: {
      ...figure(kind, scaledAmount(amount, 'bytes', 1 / shown(kind), 5) ?? amount),
      insteadOf: statedKind,
    },
    qps: figure('qps', signed('qps')),
  };
  const asOf = plan?.asOf?.value ?? today;
  // Each value is tried in an event whose other values are valid, so that a problem appears at its own field.
  const problemOf = (...tried: PlanEntry[]) => {
    const valid = [{ path: ['asOf'], yaml: asOf }, entry('from', asOf), entry('qps', '1')];
    const filled = tried.filter(({ yaml }) => yaml !== '');
    return problemInEmptyPlan(file.path, [...valid, ...filled]);
  };
  const fromProblem =
    entries.from.yaml === ''
      ? message(messages.noDay, { day: today })
      : (problemOf(entries.from) ??
        (isChanged('from') && entries.from.yaml < asOf
          ? message(messages.tooEarly, { day: printDay(asOf) })
          : undefined));
  const lacksChange = typed('data') === '' && typed('qps') === '';
  const problems: Partial<Record<Part, Message | undefined>> = isRemoved
    ? {}
    : {
        from: fromProblem,
        until: problemOf(fromProblem ? entry('from', `${firstYear}-01-01`) : entries.from, entries.until),
        data: lacksChange ? message(messages.noChange) : problemOf(entries.data),
        disk: disk?.ok === false ? disk.problem : problemOf(...diskEntries),
        qps: problemOf(entries.qps),
      };
  // Only changed values are written, so that the others keep their spelling.
  const changed = (Object.keys(entries) as (keyof typeof entries)[]).flatMap((part) =>
    isChanged(part) || (part === 'data' && amount && isChanged('kind')) ? entries[part] : [],
  );
  const removesOldAmount = amount === '' && isChanged('data') ? [entry(statedKind, '')] : [];
  const dated = changed.length > 0 && writtenAt(plan, 'asOf') === '' ? [{ path: ['asOf'], yaml: today }] : [];
  const next = Object.values(problems).some(Boolean)
    ? undefined
    : withEvent(
        file,
        isRemoved ? [{ path, yaml: '' }] : [...dated, ...changed, ...removesOldAmount, ...diskEntries],
      );
  if (next?.ok === false) problems[isRemoved ? 'remove' : 'name'] = next.problem;
  const fields = parts.map((part) => {
    const definition = {
      id: `event.${part}`,
      choices: [],
      suggested: answers[`event.${part}`] ?? stated[part],
      entries: () => acceptWithEntries(),
      isRequired: part === 'data' && lacksChange,
      ...looks[part],
    };
    return toField(definition, problems[part], language);
  });
  return { fields, text: next?.ok ? next.result : file.text };
}

/** Returns the plan's text with the entries of an event, unless they bring a new error or cannot remove the event. */
function withEvent({ path, text }: InputFile, entries: readonly PlanEntry[]): Result<string> {
  const next = withPlanEntries(path, text, entries);
  if (!next.ok) return next;
  if (next.result === text && entries.some(({ yaml }) => yaml === '')) return refused(messages.blocked);
  return withoutNewError(text, next);
}
