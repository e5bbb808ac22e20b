import { tr } from '../../base/messages/message';
import { placementCluster, ruleFile, rulePath } from '../placement-example';
import { tooFewStores } from '../placement-room';
import type { Rule } from '../rule';

const rules = (count: number) =>
  ruleFile({
    count: String(count),
    label_constraints: '[{"key": "zone", "op": "in", "values": ["z1"]}]',
    location_labels: '["host"]',
  });

export const ruleTooFewStores: Rule = {
  code: 'placement-rules/too-few-stores',
  severity: 'error',
  title: tr('A rule for more peers than stores fit'),
  why: tr(
    'A store holds at most one peer of a Region. Peers without a store are never placed: the Regions stay short of replicas, and PD leaves them out of its balancing, so disks fill unevenly.',
  ),
  sources: [
    'tikv/pd: pkg/schedule/checker/rule_checker.go, addRulePeer',
    'https://github.com/tikv/pd/issues/4883',
  ],
  liveCheck: 'pd-ctl region check miss-peer',
  example: {
    path: rulePath,
    bad: rules(3),
    good: rules(2),
    beside: { 'topology.yaml': placementCluster() },
  },
  check: (cluster, context) => tooFewStores(cluster, context, 'placement-rules'),
};
