/** Builds the form of *Size this cluster…*: its fields with the plan's values, and the plan's text with the answers. */

import { type Language, message, tr } from '../../base/messages/message';
import { trialFiles } from '../../check/trial';
import type { Cluster } from '../../input/cluster/cluster';
import { clusterId } from '../../input/cluster/cluster-id';
import type { InputFile } from '../../workspace/files';
import { openWorkspace, type Workspace } from '../../workspace/workspace';
import { withEntries } from './ask';
import { type AnswerField, type FieldRow, toField } from './field';
import { mainFields, rareFields } from './form-fields';
import { priceFields } from './prices';
import type { Answers, PlannedCluster } from './question';
import { tiflashFields } from './tiflash-data';

const elsewhere = tr('This value comes from another key of the plan. Remove it there.');

export interface FormOptions {
  /** The path of the plan, and the text that the answers are written into. */
  readonly plan: InputFile;
  /** The fields that the user has changed, by their ids. */
  readonly answers: Answers;
  readonly language: Language;
}

/**
 * Returns the fields for a cluster of the `workspace`, which was opened from `files`. A field shows its answer, or
 * else the plan's value. An invalid answer has a `problem` and is not written; the other answers still are.
 */
export function answerForm(
  cluster: Cluster,
  workspace: Workspace,
  files: readonly InputFile[],
  { plan, answers, language }: FormOptions,
): { readonly fields: readonly AnswerField[]; readonly text: string } {
  const others = trialFiles(cluster, workspace, files).filter(({ path }) => path !== plan.path);
  let { text } = plan;
  const reread = (): PlannedCluster => {
    const { clusters, plans } = openWorkspace([...others, { path: plan.path, text }]);
    const found = clusters.find((one) => clusterId(one) === clusterId(cluster)) ?? cluster;
    return { cluster: found, plan: plans.get(found) };
  };
  const write = (row: FieldRow): AnswerField => {
    const shown = { ...row, suggested: (row.isFixed ? undefined : answers[row.id]) ?? row.suggested };
    // A Chinese keyboard types digits and % in full width.
    const answer = shown.suggested.normalize('NFKC').trim();
    if (shown.suggested.trim() === row.suggested && !row.isDerived)
      return toField(shown, undefined, language);
    const next = withEntries(plan.path, text, row.entries(answer));
    if (!next.ok) return toField(shown, next.problem, language);
    const isStuck = answer === '' && next.result === text && row.id.startsWith('hardware.');
    text = next.result;
    return toField(shown, isStuck ? message(elsewhere) : undefined, language);
  };
  // Each group of fields depends on the answers to the earlier groups.
  const first = reread();
  const main = mainFields(first, answers).map(write);
  const sized = text === plan.text ? first : reread();
  const more = [...tiflashFields(sized, answers), ...rareFields(sized, answers)].map(write);
  const prices = priceFields(first, text === plan.text ? first : reread(), answers).map(write);
  return { fields: [...main, ...more, ...prices], text };
}
