import { tr } from '../../base/messages/message';
import { placementCluster, ruleFile, rulePath } from '../placement-example';
import { rulesOff } from '../placement-off';
import type { Rule } from '../rule';

export const rulesSwitchedOff: Rule = {
  code: 'placement-rules/switched-off',
  severity: 'error',
  title: tr('Rules while placement rules are off'),
  why: tr(
    'If enable-placement-rules is off, PD answers every change of rules with an error, and places replicas only by max-replicas and location-labels.',
  ),
  sources: ['tikv/pd: server/api/rule.go', 'https://docs.pingcap.com/tidb/stable/configure-placement-rules'],
  liveCheck: 'pd-ctl config show replication',
  example: {
    path: rulePath,
    bad: ruleFile({ location_labels: '["zone", "host"]' }),
    // Nothing in the file helps: it is the cluster that is to be changed.
    good: '[]\n',
    beside: { 'topology.yaml': placementCluster('    replication.enable-placement-rules: false\n') },
  },
  check: (cluster) => rulesOff(cluster, 'placement-rules'),
};
