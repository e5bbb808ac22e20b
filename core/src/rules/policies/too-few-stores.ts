import { tr } from '../../base/messages/message';
import { placementCluster, policyPath } from '../placement-example';
import { tooFewStores } from '../placement-room';
import type { Rule } from '../rule';

const policy = (count: number) =>
  `CREATE PLACEMENT POLICY app CONSTRAINTS='{"+zone=z1": ${count}, "+zone=z2": 1}' SURVIVAL_PREFERENCES="[host]";\n`;

export const policyTooFewStores: Rule = {
  code: 'policies/too-few-stores',
  severity: 'error',
  title: tr('A policy for more replicas than stores fit'),
  why: tr(
    'A store holds at most one peer of a Region. Peers without a store are never placed: the Regions stay short of replicas, and PD leaves them out of its balancing, so disks fill unevenly.',
  ),
  sources: [
    'tikv/pd: pkg/schedule/checker/rule_checker.go, addRulePeer',
    'https://github.com/tikv/pd/issues/4883',
  ],
  liveCheck: 'pd-ctl region check miss-peer',
  example: {
    path: policyPath,
    bad: policy(3),
    good: policy(2),
    beside: { 'topology.yaml': placementCluster() },
  },
  check: (cluster, context) => tooFewStores(cluster, context, 'policies'),
};
