import { tr } from '../../base/messages/message';
import { placementCluster, policyPath } from '../placement-example';
import { unknownLabels } from '../placement-labels';
import type { Rule } from '../rule';

const policy = (zone: string) =>
  `CREATE PLACEMENT POLICY app LEADER_CONSTRAINTS="[+zone=${zone}]" SURVIVAL_PREFERENCES="[zone, host]";\n`;

export const policyUnknownLabel: Rule = {
  code: 'policies/unknown-label',
  severity: 'error',
  title: tr('A policy for labels that no store has'),
  why: tr(
    'TiDB takes the policy as it is, but PD refuses its rules as soon as it is attached to a table, since no store can hold such a peer. Values are compared with their case, keys are not.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/placement-rules-in-sql',
    'tikv/pd: pkg/schedule/placement/label_constraint.go; rule_manager.go, AdjustRule',
  ],
  liveCheck: 'SHOW PLACEMENT LABELS;',
  example: {
    path: policyPath,
    bad: policy('Z1'),
    good: policy('z1'),
    beside: { 'topology.yaml': placementCluster() },
  },
  check: (cluster, context) => unknownLabels(cluster, context, 'policies'),
};
