import { render, tr, translate } from '#core/base';
import { WhatIf } from '#core/commands';
import { nodeKeys, workloadKeys } from '#core/generate';
import { filesOf } from '#core/input';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import type { EditedFile, WhatIfAction } from '../../../protocol/what-if';
import { readTrial } from '../what-if';
import { editAnswer, type Target } from './target';

const messages = {
  same: tr('The files have these values already.'),
  workload: tr('Only the workload in the plan has changed, so there is nothing to roll out.'),
  hardware: tr(
    'Only the plan has changed, so TiUP has nothing to roll out. The machines must get the new hardware.',
  ),
  examples: tr(
    'The new nodes have example addresses. Put yours into the topology, and plan the change again before you run a command.',
  ),
};

/** Returns the edit for the *Apply* button of *What if*, with the texts before and after it for planning the rollout. */
export function whatIfAction(target: Target, action: WhatIfAction): ReportActionAnswer {
  const { reading, language } = target;
  const { analysis } = reading;
  const trial = readTrial(reading, target.cluster, action.wanted ?? {}, language);
  if ('problem' in trial) return { message: trial.problem };
  const { cluster, wanted } = trial;
  const whatIf = new WhatIf(analysis, cluster, { language, today: analysis.today });
  const made = whatIf.changes(wanted);
  if (!made.ok) return { message: render(made.problem, language) };
  if (made.result.length === 0) return { message: translate(messages.same, language) };
  const answer = editAnswer(target, made.result);
  if (!('edit' in answer)) return answer;
  const edited = made.result.map(({ path, before, after }): EditedFile => {
    const exists = analysis.files.some((file) => file.path === path);
    return { path, before: exists ? before : null, after };
  });
  const addsNodes = whatIf
    .controls()
    .some(({ key, present }) => nodeKeys.some((one) => one === key) && (wanted[key] ?? 0) > (present ?? 0));
  const warnings = addsNodes &&
    cluster.kubernetes === undefined && { warnings: [translate(messages.examples, language)] };
  if (edited.some(({ path }) => filesOf(cluster).includes(path)))
    return { ...answer, rollout: { cluster: cluster.name, edited, ...warnings } };
  const isWorkload = Object.keys(wanted).every((name) => workloadKeys.some((key) => key === name));
  return {
    ...answer,
    words: { ...answer.words, note: translate(messages[isWorkload ? 'workload' : 'hardware'], language) },
  };
}
