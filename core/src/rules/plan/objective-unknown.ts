/** An objective of the plan that cannot be judged. */

import type { Template } from '../../base/messages/message';
import type { Rule } from '../rule';
import { threeZones } from './example';
import { openObjectives } from './judged';

const messages = {
  places: { en: '{why}.', 'zh-cn': '{why}。' },
  hardware: { en: '{why}. Add it under `hardware`.', 'zh-cn': '{why}。请在 `hardware` 中填写。' },
  workload: { en: '{why}. Add it under `workload`.', 'zh-cn': '{why}。请在 `workload` 中填写。' },
} satisfies Record<string, Template>;

export const objectiveUnknown: Rule = {
  code: 'plan/objective-unknown',
  severity: 'information',
  title: { en: 'An objective of the plan cannot be checked', 'zh-cn': '无法检查规划中的目标' },
  why: {
    en: 'The objective depends on something that no file gives: the zone of a node, the hardware or the workload. Until you add it, a check without warnings does not mean that the objective is met.',
    'zh-cn':
      '该目标取决于文件中没有的信息：节点所在的可用区、硬件或负载。补全之前，检查没有警告并不代表目标已达到。',
  },
  sources: ['Regionwise: docs/reference/plan.md'],
  example: {
    path: 'topology.plan.yaml',
    bad: 'objectives: { headroom: 30 % }\nworkload: { data: 1 TB }\n',
    good: 'objectives: { headroom: 30 % }\nworkload: { data: 1 TB }\nhardware: { tikv: { disk: 2 TB } }\n',
    beside: { 'topology.yaml': threeZones },
  },
  check: function* (cluster, { plan }) {
    for (const { status, objective, missing, at, message: why } of openObjectives(cluster, plan)) {
      // No entry in a file would settle a time.
      if (
        status !== 'unknown' ||
        missing === undefined ||
        missing === 'measurement' ||
        objective === 'p99' ||
        objective === 'rto'
      )
        continue;
      yield { at, template: messages[missing], args: { why } };
    }
  },
};
