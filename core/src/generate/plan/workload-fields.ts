/**
 * Defines the fields that the sizing form and the design form share: the data, the QPS and their growth.
 * A field's `suggested` is the plan's present value, and `entries` turns an answer into keys of the plan.
 */

import { filled, message, tr } from '../../base/messages/message';
import { dataMeasures, dataPerByteOf, type SizeKind } from '../../input/formats/plan/other-sizes';
import type { Plan } from '../../input/formats/plan/plan';
import { typedEntry } from '../../input/formats/plan/typed';
import { type DataEntry, dataEntryOf, dataFields } from './data-fields';
import { type FieldDefinition, removals, scaledAmount, textField, writtenAt } from './field';
import { acceptTyped, acceptWithEntries, type PlanAnswers } from './question';
import { qpsQuestion } from './workload';

const messages = {
  qps: tr('Peak QPS'),
  growth: tr('Data growth'),
  qpsGrowth: tr('QPS growth'),
  year: tr('a year'),
};

/** What each figure is, and where to find it. The panel names are from TiDB's `grafana-*-dashboard` pages. */
const hints = {
  qps: tr('Grafana: TiDB › Query Summary › QPS, at the busiest hour.'),
  growth: tr('Such as 30 % a year, 3 %/month, or 5 GB/day ({kind}). Empty means none.'),
  qpsGrowth: tr('If this is empty, only the data grows.'),
};

/** Returns the fields for the data, the QPS and their growth. `dataEntryOf` explains `replicas`. */
export function workloadFields(
  plan: Plan | undefined,
  answers: PlanAnswers,
  replicas?: number,
): FieldDefinition[] {
  const data = dataEntryOf(plan, answers, replicas);
  return [
    ...dataFields(plan, data),
    textField(qpsQuestion, {
      title: messages.qps,
      suggested: writtenAt(plan, qpsQuestion.id),
      example: '40k',
      hint: hints.qps,
    }),
    dataGrowthField(plan, answers, data),
    { ...growthField('qpsGrowth', writtenAt(plan, 'workload.qpsGrowth'), answers), hint: hints.qpsGrowth },
  ];
}

/** Returns a field for a growth. It has no example, because a grey figure would be taken for a default. */
function growthField(key: 'growth' | 'qpsGrowth', stated: string, answers: PlanAnswers): FieldDefinition {
  const id = `workload.${key}`;
  const suggested = stated.replace(/(?<=%)\s*\/\s*year$/, '');
  return {
    id,
    title: messages[key],
    choices: [],
    suggested,
    // "a year" follows a figure, unless it has its own period, as in `5 GB/day`.
    ...(/^\P{L}+$/u.test((answers[id] ?? suggested).trim()) && { after: messages.year }),
    entries: (answer) => (answer === '' ? acceptWithEntries(...removals(id)) : acceptTyped(id, answer, ' %')),
  };
}

/**
 * Returns the field for the growth of the data. An amount such as `20 GB/day` is of the same kind of size as the data.
 * On disk, it is written as `growthOnDisk`. Any other is written as `growth`, in logical bytes.
 */
function dataGrowthField(plan: Plan | undefined, answers: PlanAnswers, data: DataEntry): FieldDefinition {
  const { initial, chosen, isNew, shown } = data;
  const isStatedOnDisk = plan?.workload.growth?.isOnDisk === true;
  const stated = writtenAt(plan, isStatedOnDisk ? 'workload.growthOnDisk' : 'workload.growth');
  // Another kind for the same figure corrects what was meant, and so applies to the growth too. A new figure does not.
  const isCorrected = chosen !== initial && !isNew;
  const kindAsStated = isCorrected ? initial : chosen;
  const kind = isStatedOnDisk && !isCorrected ? 'sizeOnDisk' : chosen;
  const shownPerLogical = (one: SizeKind) => shown(one) / dataPerByteOf(one);
  // The plan gets more digits than the field shows, so that a typed amount comes back as it was typed.
  const shownPerStated = isStatedOnDisk ? shown('sizeOnDisk') : shownPerLogical(kindAsStated);
  const shownAmount = scaledAmount(stated, 'byteRate', shownPerStated, 4);
  const write = (key: string, insteadOf: string, text: string) =>
    acceptWithEntries(
      { ...typedEntry(['workload', key], text, ' %'), insteadOf },
      ...removals(`workload.${insteadOf}`),
    );
  return {
    ...growthField('growth', shownAmount ?? stated, answers),
    hint: filled(hints.growth, { kind: message(dataMeasures[kind].words) }),
    isDerived: shownAmount !== undefined && isCorrected,
    entries: (answer) => {
      if (answer === '') return acceptWithEntries(...removals('workload.growth', 'workload.growthOnDisk'));
      const onDisk = kind === 'sizeOnDisk' && scaledAmount(answer, 'byteRate', 1 / shown(kind), 5);
      if (onDisk) return write('growthOnDisk', 'growth', onDisk);
      const logical = scaledAmount(answer, 'byteRate', 1 / shownPerLogical(kind), 5);
      return write('growth', 'growthOnDisk', logical ?? answer);
    },
  };
}
