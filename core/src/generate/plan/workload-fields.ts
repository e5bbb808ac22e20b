/**
 * Defines the fields that the sizing form and the design form share: the data, the QPS and their growth.
 * A field's `suggested` is the plan's present value, and `entries` turns an answer into keys of the plan.
 */

import { sampleCommands } from '../../answers/actions/measuring/sample-commands';
import { filled, message, tr } from '../../base/messages/message';
import { numberPattern } from '../../base/units/exact';
import { parseQuantity } from '../../base/units/parse-quantity';
import {
  type DataMeasure,
  dataMeasures,
  dataPerByteOf,
  offeredKinds,
  type SizeKind,
  shownPerStatedByte,
  sizeKinds,
} from '../../input/formats/plan/other-sizes';
import type { Plan } from '../../input/formats/plan/plan';
import { choice } from '../new/question';
import { type FieldDefinition, removals, textField, writtenAt } from './field';
import { type Answers, acceptTyped, acceptWithEntries, acceptWithKey } from './question';
import { dataQuestion, qpsQuestion } from './workload';

const messages = {
  data: tr('Data'),
  kind: tr('Kind of size'),
  qps: tr('Peak QPS'),
  growth: tr('Data growth'),
  qpsGrowth: tr('QPS growth'),
  year: tr('a year'),
};

/** What each figure is, and where to find it. The panel names are from TiDB's `grafana-*-dashboard` pages. */
const hints = {
  qps: tr('Grafana: TiDB › Query Summary › QPS, at the busiest hour.'),
  growth: tr('Such as 30 % a year, 3 %/month, or 5 GB/day ({kind}).'),
  qpsGrowth: tr('If this is empty, only the data grows.'),
};

/** The kind of size that the plan states or the form starts with, and the kind that the user has chosen. */
interface Kinds {
  readonly initial: SizeKind;
  readonly chosen: SizeKind;
  /** Returns the factor from a size in the plan to the figure in the form. */
  readonly shown: (kind: SizeKind) => number;
}

/**
 * Returns the fields for the data, the QPS and their growth. A size on disk is the space that `replicas` take, as in
 * the lenses. Without a cluster, it is that of three.
 */
export function workloadFields(plan: Plan | undefined, answers: Answers, replicas = 3): FieldDefinition[] {
  const initial = sizeKinds.find((kind) => writtenAt(plan, `workload.${kind}`) !== '') ?? offeredKinds[0];
  const kinds: Kinds = {
    initial,
    chosen: sizeKinds.find((kind) => kind === answers.dataKind) ?? initial,
    shown: (kind) => shownPerStatedByte(kind, replicas),
  };
  return [
    ...dataFields(plan, answers, kinds),
    textField(qpsQuestion, {
      title: messages.qps,
      suggested: writtenAt(plan, qpsQuestion.id),
      example: '40k',
      hint: hints.qps,
    }),
    dataGrowthField(plan, answers, kinds),
    {
      ...growthField('qpsGrowth', writtenAt(plan, 'workload.qpsGrowth'), answers),
      example: '0 %',
      hint: hints.qpsGrowth,
    },
  ];
}

/**
 * Returns the fields for the amount of data and for its kind, such as "in MySQL". They are written together, because
 * the kind is the plan key under which the amount is written.
 */
function dataFields(
  plan: Plan | undefined,
  answers: Answers,
  { initial, chosen, shown }: Kinds,
): FieldDefinition[] {
  const written = writtenAt(plan, `workload.${initial}`);
  const statedSize = scaledAmount(written, 'bytes', shown(initial), 4) ?? written;
  const { sql, hint }: DataMeasure = dataMeasures[chosen];
  const entries = () => {
    const typed = (answers[dataQuestion.id] ?? statedSize).trim();
    const otherKindRemovals = removals(
      ...sizeKinds.flatMap((kind) => (typed && kind === chosen ? [] : `workload.${kind}`)),
    );
    if (typed === '') return acceptWithEntries(...otherKindRemovals);
    // A range cannot be typed, but the plan's own range is kept.
    const isStatedRange = typed === statedSize && typed.startsWith('{');
    const sizeEntries = isStatedRange ? acceptWithKey(dataQuestion.id, typed) : dataQuestion.entries(typed);
    if (!sizeEntries.ok) return sizeEntries;
    return acceptWithEntries(
      ...sizeEntries.result.map(({ yaml }) => ({
        path: ['workload', chosen],
        yaml: scaledAmount(yaml, 'bytes', 1 / shown(chosen), 5) ?? yaml,
        insteadOf: initial,
      })),
      ...otherKindRemovals,
    );
  };
  return [
    {
      id: dataQuestion.id,
      title: messages.data,
      choices: [],
      suggested: statedSize,
      example: '2 TB',
      entries,
    },
    {
      id: 'dataKind',
      title: messages.kind,
      kind: 'buttons',
      choices: offeredKinds.map((kind) => choice(kind, dataMeasures[kind].words)),
      suggested: initial,
      isJoined: true,
      sql,
      commands: chosen === 'sizeOnDisk' ? undefined : sampleCommands(plan),
      hint,
      entries,
    },
  ];
}

function growthField(key: 'growth' | 'qpsGrowth', stated: string, answers: Answers): FieldDefinition {
  const id = `workload.${key}`;
  const suggested = stated.replace(/(?<=%)\s*\/\s*year$/, '');
  return {
    id,
    title: messages[key],
    choices: [],
    suggested,
    // "a year" follows the field, unless the value has its own period, as in `5 GB/day`.
    ...(!/\p{L}/u.test(answers[id] ?? suggested) && { after: messages.year }),
    entries: (answer) => (answer === '' ? acceptWithEntries(...removals(id)) : acceptTyped(id, answer, ' %')),
  };
}

/**
 * Returns the field for the growth of the data. An amount such as `20 GB/day` is of the same kind of size as the data.
 * A plan always stores it as logical bytes, so it is converted in both directions.
 */
function dataGrowthField(
  plan: Plan | undefined,
  answers: Answers,
  { initial, chosen, shown }: Kinds,
): FieldDefinition {
  const stated = writtenAt(plan, 'workload.growth');
  // The plan gets more digits than the field shows, so that a typed amount comes back as it was typed.
  const shownAmount = scaledAmount(stated, 'byteRate', shown(initial) / dataPerByteOf(initial), 4);
  const field = growthField('growth', shownAmount ?? stated, answers);
  return {
    ...field,
    example: '30 %',
    hint: filled(hints.growth, { kind: message(dataMeasures[chosen].words) }),
    isDerived: shownAmount !== undefined && chosen !== initial,
    entries: (answer) =>
      field.entries(scaledAmount(answer, 'byteRate', dataPerByteOf(chosen) / shown(chosen), 5) ?? answer),
  };
}

/** Multiplies an amount such as `20 GB/day`, and keeps its unit. Returns undefined for a share or any other text. */
export function scaledAmount(
  text: string,
  dimension: 'bytes' | 'byteRate',
  factor: number,
  digits: number,
): string | undefined {
  const figure = parseQuantity(text, dimension, 'calendar');
  if (!figure.ok) return undefined;
  const scale = (number: string) =>
    `${Number((Number(number.replaceAll('_', '')) * factor).toPrecision(digits))}`;
  return factor === 1 ? text : figure.spelling.replace(numberPattern, scale);
}
