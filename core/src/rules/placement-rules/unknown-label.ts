import { tr } from '../../base/messages/message';
import { placementCluster, ruleFile, rulePath } from '../placement-example';
import { unknownLabels } from '../placement-labels';
import type { Rule } from '../rule';

const rules = (zone: string) =>
  ruleFile({
    role: '"follower"',
    count: '1',
    label_constraints: `[{"key": "zone", "op": "in", "values": ["${zone}"]}]`,
  });

export const ruleUnknownLabel: Rule = {
  code: 'placement-rules/unknown-label',
  severity: 'error',
  title: tr('A rule for labels that no store has'),
  why: tr(
    'A rule that no store matches is refused where PD knows its stores; where the stores change later, its peers are placed nowhere, and balancing leaves such Regions out. Values are compared with their case, keys are not.',
  ),
  sources: [
    'tikv/pd: pkg/schedule/placement/label_constraint.go; rule_manager.go, AdjustRule',
    'https://github.com/tikv/pd/issues/4883',
    'https://github.com/tikv/pd/issues/5529',
  ],
  liveCheck: "pd-ctl store | jq '.stores[].store | {address, labels}'",
  example: {
    path: rulePath,
    bad: rules('zone1'),
    good: rules('z1'),
    beside: { 'topology.yaml': placementCluster() },
  },
  check: (cluster, context) => unknownLabels(cluster, context, 'placement-rules'),
};
