import { tr } from '../../base/messages/message';
import { placementCluster, policyPath } from '../placement-example';
import { rulesOff } from '../placement-off';
import type { Rule } from '../rule';

const policy = 'CREATE PLACEMENT POLICY app FOLLOWERS=2 SURVIVAL_PREFERENCES="[zone, host]";\n';

export const policyRulesOff: Rule = {
  code: 'policies/rules-off',
  severity: 'error',
  title: tr('Policies while placement rules are off'),
  why: tr(
    'A policy becomes placement rules of PD. With enable-placement-rules off PD refuses them, and TiDB the table that the policy is attached to.',
  ),
  sources: ['tikv/pd: server/api/rule.go', 'https://docs.pingcap.com/tidb/stable/configure-placement-rules'],
  liveCheck: 'pd-ctl config show replication',
  example: {
    path: policyPath,
    bad: `-- regionwise: base=off.yaml\n${policy}`,
    good: `-- regionwise: base=on.yaml\n${policy}`,
    beside: {
      'off.yaml': placementCluster('    replication.enable-placement-rules: false\n'),
      'on.yaml': placementCluster(),
    },
  },
  check: (cluster) => rulesOff(cluster, 'policies'),
};
