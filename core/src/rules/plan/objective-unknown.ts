/** An objective of the plan that cannot be judged. */

import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { threeZones } from './example';
import { openObjectives } from './judged';

const messages = {
  places: tr('{why}.'),
  hardware: tr('{why}. Add it under `hardware`.'),
  workload: tr('{why}. Add it under `workload`.'),
};

export const objectiveUnknown: Rule = {
  code: 'plan/objective-unknown',
  severity: 'information',
  title: tr('An objective of the plan cannot be checked'),
  why: tr(
    'The objective depends on something that no file gives: the zone of a node, the hardware or the workload. Until you add it, a check without warnings does not mean that the objective is met.',
  ),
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
