import { type FileChange, tr, translate } from '#core/base';
import { workloadKeys } from '#core/generate';
import { type Cluster, clusterId, standInsOf } from '#core/input';
import { analyseFile, isPlanName } from '#core/workspace';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import type { EditedFile, Rollout, WhatIfAction } from '../../../protocol/what-if';
import { isSameInput } from '../../documents/document';
import { validateWhatIf } from '../what-if';
import { keepAction, withoutApplied } from './alternatives';
import { pageAction } from './keep';
import { type ActionTarget, editAnswer, runForButton } from './target';

const messages = {
  progress: tr('Working out the edits of the proposal'),
  placeholders: tr(
    'The new machines have placeholders. Give them their addresses, and plan the change again before you run a command.',
  ),
  same: tr('The files have these values already.'),
  workload: tr('Only the workload in the plan file has changed, so there is nothing to roll out.'),
  plan: tr(
    'Only the plan file has changed, and no machine is known to differ from it, so there is nothing to roll out.',
  ),
};

/**
 * Answers a button that acts on the proposal. For *Apply*, it returns the edit.
 * If the edit changes the topology or the hardware, the answer also has a
 * `rollout` with the old and new file texts. The client uses them to request the deployment steps. Otherwise the answer
 * has a note that nothing needs deploying. Returns undefined if the files were edited meanwhile, so that the caller
 * must ask again.
 */
export async function whatIfAction(
  target: ActionTarget,
  action: WhatIfAction,
): Promise<ReportActionAnswer | undefined> {
  const { session, reading, language } = target;
  const validated = validateWhatIf(reading, target.cluster, action.wanted ?? {}, language);
  if ('problem' in validated) return { message: validated.problem };
  const { cluster, wanted } = validated;
  if (action.kind === 'page') return pageAction(target, cluster, wanted);
  const made = Array.isArray(action.edits) ? { ...wanted, edits: action.edits.map(String) } : wanted;
  const params = { path: cluster.path, language, cluster: clusterId(cluster), wanted: made };
  const ran = await runForButton(target, messages.progress, 'proposalChanges', params);
  if ('message' in ran) return ran;
  if (session.documents.get(target.document.uri) !== target.document) return undefined;
  if (!isSameInput(session.documents.read(target.document), reading)) return undefined;
  if ('problem' in ran.answer) return { message: ran.answer.problem };
  const { changes, changesHardware } = ran.answer;
  if (changes.length === 0) return { message: translate(messages.same, language) };
  if (action.kind === 'keep') return keepAction(target, cluster, wanted, action.replaces);
  if (action.kind === 'steps') return { rollout: editedFilesOf(target, cluster, changes) };
  const answer = editAnswer(target, changes);
  if (!('edit' in answer)) return answer;
  if (changesHardware || changes.some(({ path }) => !isPlanName(path)))
    return withoutApplied(target, cluster, wanted, {
      ...answer,
      rollout: rolloutOf(target, cluster, changes),
    });
  const changesOnlyWorkload =
    wanted.remedy === 'objective' ||
    Object.keys(wanted).every((name) => workloadKeys.some((key) => key === name));
  return withoutApplied(target, cluster, wanted, {
    ...answer,
    words: {
      ...answer.words,
      note: translate(messages[changesOnlyWorkload ? 'workload' : 'plan'], language),
    },
  });
}

/** Returns what the client needs to request the change plan of an edit. The document keeps its files from before that edit. */
export function rolloutOf(target: ActionTarget, cluster: Cluster, changes: readonly FileChange[]): Rollout {
  target.document.beforeApply ??= target.document.inputFiles;
  return editedFilesOf(target, cluster, changes);
}

function editedFilesOf(
  { reading, language }: ActionTarget,
  cluster: Cluster,
  changes: readonly FileChange[],
): Rollout {
  const edited = changes.map(({ path, before, after }): EditedFile => {
    const exists = reading.analysis.files.some((file) => file.path === path);
    return { path, before: exists ? before : null, after };
  });
  const hasPlaceholders = changes.some(({ path, after }) =>
    analyseFile(path, after).read.clusters.some((one) => standInsOf(one).length > 0),
  );
  return {
    cluster: cluster.name,
    edited,
    ...(hasPlaceholders && { warnings: [translate(messages.placeholders, language)] }),
  };
}
