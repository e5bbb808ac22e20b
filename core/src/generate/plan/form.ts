/**
 * Builds the form *Size this cluster…*. Fills its fields from the plan, and writes the user's answers into the plan's
 * text.
 */

import { type Language, message, tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { clusterId } from '../../input/cluster/cluster-id';
import type { SizeKind } from '../../input/formats/plan/other-sizes';
import type { InputFile } from '../../workspace/files';
import { filesToReopen } from '../../workspace/proposal/proposal';
import { openWorkspace, type Workspace } from '../../workspace/workspace';
import { withEntries } from './ask';
import { type AnswerField, type FieldDefinition, toField } from './field';
import { mainFields, rareFields } from './form-fields';
import { priceFields } from './prices';
import type { Answers, PlannedCluster } from './question';
import { tiflashFields } from './tiflash-data';

const setByOtherKey = tr('This value comes from another key of the plan file. Remove it there.');

export interface FormOptions {
  /** The path of the plan, and the text that the answers are written into. */
  readonly plan: InputFile;
  /** The fields that the user has changed, by their ids. */
  readonly answers: Answers;
  /** The measure of data to start with, if the plan states no amount. */
  readonly dataKind?: SizeKind | undefined;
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
  { plan, answers: typed, dataKind, language }: FormOptions,
): { readonly fields: readonly AnswerField[]; readonly text: string } {
  const otherFiles = filesToReopen(cluster, workspace).filter(({ path }) => path !== plan.path);
  let { text } = plan;
  const readWithCurrentText = (): PlannedCluster => {
    const { clusters, plans } = openWorkspace([...otherFiles, { path: plan.path, text }]);
    const reopened = clusters.find((candidate) => clusterId(candidate) === clusterId(cluster)) ?? cluster;
    return { cluster: reopened, plan: plans.get(reopened) };
  };
  const beforeAnswers = readWithCurrentText();
  const answers: Answers =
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
  ).map(applyAnswer);
  return { fields: [...main, ...more, ...prices], text };
}
