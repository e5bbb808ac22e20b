import { type FileChange, render, tr, translate } from '#core/base';
import { WhatIf } from '#core/commands';
import { workloadKeys } from '#core/generate';
import type { Cluster } from '#core/input';
import { isPlanName } from '#core/workspace';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import type { EditedFile, Rollout, WhatIfAction } from '../../../protocol/what-if';
import { validateWhatIf } from '../what-if';
import { keepAction, withoutApplied } from './alternatives';
import { pageAction } from './keep';
import { type ActionTarget, editAnswer } from './target';

const messages = {
  same: tr('The files have these values already.'),
  workload: tr('Only the workload in the plan has changed, so there is nothing to roll out.'),
  plan: tr(
    'Only the plan has changed, and no machine is known to differ from it, so there is nothing to roll out.',
  ),
};

/**
 * Answers a button that acts on the proposal. For *Apply*, it returns the edit.
 * If the edit changes the topology or the hardware, the answer also has a
 * `rollout` with the old and new file texts. The client uses them to request the deployment steps. Otherwise the answer
 * has a note that nothing needs deploying.
 */
export function whatIfAction(
  target: ActionTarget,
  action: WhatIfAction,
): ReportActionAnswer | Promise<ReportActionAnswer> {
  const { reading, language } = target;
  const { analysis } = reading;
  const validated = validateWhatIf(reading, target.cluster, action.wanted ?? {}, language);
  if ('problem' in validated) return { message: validated.problem };
  const { cluster, wanted } = validated;
  if (action.kind === 'page') return pageAction(target, cluster, wanted);
  const whatIf = new WhatIf(analysis, cluster, { language, today: analysis.today });
  const made = Array.isArray(action.edits) ? { ...wanted, edits: action.edits.map(String) } : wanted;
  const changes = whatIf.changes(made);
  if (!changes.ok) return { message: render(changes.problem, language) };
  if (changes.result.length === 0) return { message: translate(messages.same, language) };
  if (action.kind === 'keep') return keepAction(target, cluster, wanted, action.replaces);
  if (action.kind === 'steps') return { rollout: editedFilesOf(target, cluster, changes.result) };
  const answer = editAnswer(target, changes.result);
  if (!('edit' in answer)) return answer;
  if (whatIf.changesHardware(made) || changes.result.some(({ path }) => !isPlanName(path)))
    return withoutApplied(target, cluster, wanted, {
      ...answer,
      rollout: rolloutOf(target, cluster, changes.result),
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

function editedFilesOf({ reading }: ActionTarget, cluster: Cluster, changes: readonly FileChange[]): Rollout {
  const edited = changes.map(({ path, before, after }): EditedFile => {
    const exists = reading.analysis.files.some((file) => file.path === path);
    return { path, before: exists ? before : null, after };
  });
  return { cluster: cluster.name, edited };
}
