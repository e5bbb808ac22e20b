import { tr } from '../../base/messages/message';
import { placementCluster, policyPath } from '../placement-example';
import type { Rule } from '../rule';

/** More than these are advised against. */
const most = 10;

const policies = (count: number) =>
  Array.from(
    { length: count },
    (_, at) => `CREATE PLACEMENT POLICY p${at} FOLLOWERS=2 SURVIVAL_PREFERENCES="[zone, host]";\n`,
  ).join('');

export const tooManyPolicies: Rule = {
  code: 'policies/too-many',
  severity: 'information',
  title: tr('Many placement policies'),
  why: tr(
    'TiDB recommends at most 10 policies, and at most 10,000 tables and partitions with one: PD computes the rules of each again and again, which takes time.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/placement-rules-in-sql'],
  liveCheck: 'SELECT COUNT(*) FROM information_schema.placement_policies;',
  example: {
    path: policyPath,
    bad: policies(11),
    good: policies(10),
    beside: { 'topology.yaml': placementCluster() },
  },
  check: function* (cluster) {
    const all = cluster.placement?.policies ?? [];
    const first = all[most];
    if (first === undefined) return;
    yield {
      at: first.at,
      template: tr(
        'The cluster has {count} policies; TiDB recommends at most {most}. Let tables with the same needs share one.',
      ),
      args: { count: all.length, most },
    };
  },
};
