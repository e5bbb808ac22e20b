/**
 * Builds the form *Size this cluster…*. Fills its fields from the plan, and writes the user's answers into the plan's
 * text.
 */

import { type Language, message, tr, translate } from '../../base/messages/message';
import type { Day } from '../../base/units/day';
import type { Cluster } from '../../input/cluster/cluster';
import { clusterId } from '../../input/cluster/cluster-id';
import { sizeKinds } from '../../input/formats/plan/other-sizes';
import { describeCluster } from '../../model/description/describe';
import type { InputFile } from '../../workspace/files';
import { filesToReopen } from '../../workspace/proposal/proposal';
import { openWorkspace, type Workspace } from '../../workspace/workspace';
import { withEntries } from './ask';
import { dataEntryOf, shareAsTotal, shareHint, shareKey } from './data-fields';
import { answerEventForm, eventIndexOf } from './event-form';
import { type AnswerField, type FieldDefinition, toField, writtenAt } from './field';
import { folded, mainFields, rareFields } from './form-fields';
import { withMeasuredDay } from './measured-day';
import { priceFields } from './prices';
import type { PlanAnswers, PlannedCluster } from './question';
import { tiflashFields } from './tiflash-data';
import { dataQuestion } from './workload';

const setByOtherKey = tr('This value comes from another key of the plan file. Remove it there.');

export interface FormOptions {
  /** The path of the plan, and the text that the answers are written into. */
  readonly plan: InputFile;
  /** The fields that the user has changed, by their ids. */
  readonly answers: PlanAnswers;
  /** The plan keys for which the form was opened. They may name an event, or the measure of data to start with. */
  readonly keys?: readonly string[] | undefined;
  /** The day on which a newly measured amount of data is true. */
  readonly today: Day;
  readonly language: Language;
}

/**
 * Returns the form's fields for a cluster, and the plan's new text. A
 * field shows its answer, or else the plan's value. A field with an invalid answer has a `problem`, and only the
 * valid answers are written.
 */
export function answerForm(
  cluster: Cluster,
  workspace: Workspace,
  { plan, answers: typed, keys = [], today, language }: FormOptions,
): { readonly fields: readonly AnswerField[]; readonly text: string } {
  const otherFiles = filesToReopen(cluster, workspace).filter(({ path }) => path !== plan.path);
  let { text } = plan;
  const readWithCurrentText = (): PlannedCluster => {
    const { clusters, plans } = openWorkspace([...otherFiles, { path: plan.path, text }]);
    const reopened = clusters.find((candidate) => clusterId(candidate) === clusterId(cluster)) ?? cluster;
    return { cluster: reopened, plan: plans.get(reopened) };
  };
  const beforeAnswers = readWithCurrentText();
  const index = eventIndexOf(keys);
  if (index !== undefined)
    return answerEventForm(beforeAnswers, { plan, index, answers: typed, today, language });
  // `workload.data` stands for the field of the amount, in any measure.
  const dataKind = sizeKinds.find((kind) => kind !== 'data' && keys.includes(`workload.${kind}`));
  const answers: PlanAnswers =
    dataKind && beforeAnswers.plan?.workload.data === undefined ? { dataKind, ...typed } : typed;
  // Writes a field's answer into the plan's `text`, and returns the field to display.
  const applyAnswer = (field: FieldDefinition): AnswerField => {
    const answered = {
      ...field,
      // `suggested` is the field's content. A fixed field is read-only, so its answer is ignored.
      suggested: (field.isFixed ? undefined : answers[field.id]) ?? field.suggested,
    };
    // A Chinese keyboard types digits and % in full width.
    const answer = answered.suggested.normalize('NFKC').trim();
    // An unchanged answer is not written, unless the field's result depends on other fields (`isDerived`).
    if (answered.suggested.trim() === field.suggested && !field.isDerived)
      return toField(answered, undefined, language);
    const next = withEntries(plan.path, text, field.entries(answer));
    if (!next.ok) return toField(answered, next.problem, language);
    // If clearing a hardware field removes nothing, its value comes from another key, such as `hardware.default`.
    const isSetByOtherKey = answer === '' && next.result === text && field.id.startsWith('hardware.');
    text = next.result;
    return toField(answered, isSetByOtherKey ? message(setByOtherKey) : undefined, language);
  };
  // Each group of fields depends on the answers to the earlier groups.
  const main = mainFields(beforeAnswers, answers).map(applyAnswer);
  const afterMainAnswers = text === plan.text ? beforeAnswers : readWithCurrentText();
  const more = [...tiflashFields(afterMainAnswers, answers), ...rareFields(afterMainAnswers, answers)].map(
    applyAnswer,
  );
  const prices = priceFields(
    beforeAnswers,
    text === plan.text ? beforeAnswers : readWithCurrentText(),
    answers,
  )
    .map(folded)
    .map(applyAnswer);
  const { replicas } = describeCluster(beforeAnswers.cluster, beforeAnswers.plan).demand.subject;
  const { isShare, isNew } = dataEntryOf(beforeAnswers.plan, answers, replicas);
  // The bytes of a share depend on the size of the disks, which is a later answer.
  const fields = [...main, ...prices, ...more].map((field) =>
    isShare && field.id === dataQuestion.id && field.problem === undefined
      ? { ...field, after: translate(shareHint(afterMainAnswers), language) }
      : field,
  );
  const isWritten = (key: string) => fields.some(({ id, problem }) => id === key && problem === undefined);
  if (isShare && isNew && isWritten(dataQuestion.id)) {
    const total = withEntries(plan.path, text, { ok: true, result: shareAsTotal(readWithCurrentText()) });
    if (total.ok) text = total.result;
  }
  const usedSpace = answers[shareKey]?.trim();
  const hasNewAmount =
    (isNew && isWritten(dataQuestion.id)) ||
    (usedSpace && usedSpace !== writtenAt(beforeAnswers.plan, shareKey) && isWritten(shareKey));
  return {
    fields,
    text: hasNewAmount ? withMeasuredDay(beforeAnswers, { path: plan.path, text }, today) : text,
  };
}
