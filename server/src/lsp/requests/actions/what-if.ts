import { render, type Template } from '#core/base';
import { WhatIf } from '#core/commands';
import { nodeKeys, workloadKeys } from '#core/generate';
import { filesOf } from '#core/input';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import type { EditedFile, WhatIfAction } from '../../../protocol/what-if';
import { readTrial } from '../what-if';
import { editAnswer, type Target } from './target';

const messages = {
  same: { en: 'The files have these values already.', 'zh-cn': '文件中已是这些数值。' },
  workload: {
    en: 'Only the workload in the plan has changed, so there is nothing to roll out.',
    'zh-cn': '仅规划文件中的负载有变化，集群无需变更。',
  },
  hardware: {
    en: 'Only the plan has changed, so TiUP has nothing to roll out. The machines must get the new hardware.',
    'zh-cn': '仅规划文件有变化，无需通过 TiUP 变更。请为机器配备新的硬件。',
  },
  examples: {
    en: 'The new nodes have example addresses. Put yours into the topology, and plan the change again before you run a command.',
    'zh-cn': '新节点使用的是示例地址。执行命令前，请在拓扑中填入实际地址，并重新生成变更计划。',
  },
} satisfies Record<string, Template>;

/** *Apply*: one edit of the topology and the plan, and the two texts from which to plan its rollout. */
export function whatIfAction(target: Target, action: WhatIfAction): ReportActionAnswer {
  const { reading, language } = target;
  const { analysis } = reading;
  const trial = readTrial(reading, target.cluster, action.wanted ?? {}, language);
  if ('problem' in trial) return { message: trial.problem };
  const { cluster, wanted } = trial;
  const whatIf = new WhatIf(analysis, cluster, { language, today: analysis.today });
  const made = whatIf.changes(wanted);
  if (!made.ok) return { message: render(made.problem, language) };
  if (made.result.length === 0) return { message: messages.same[language] };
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
    cluster.kubernetes === undefined && { warnings: [messages.examples[language]] };
  if (edited.some(({ path }) => filesOf(cluster).includes(path)))
    return { ...answer, rollout: { cluster: cluster.name, edited, ...warnings } };
  const isWorkload = Object.keys(wanted).every((name) => workloadKeys.some((key) => key === name));
  return {
    ...answer,
    words: { ...answer.words, note: messages[isWorkload ? 'workload' : 'hardware'][language] },
  };
}
