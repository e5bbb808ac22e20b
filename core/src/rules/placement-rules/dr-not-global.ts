import { tr } from '../../base/messages/message';
import { drExample } from '../dr-auto-sync/example';
import { drAutoSyncOf } from '../dr-auto-sync/mode';
import { related } from '../messages';
import { ruleFile, rulePath } from '../placement-example';
import type { Rule } from '../rule';

export const drNotGlobal: Rule = {
  code: 'placement-rules/dr-not-global',
  severity: 'warning',
  title: tr('A rule that DR auto-sync does not see'),
  why: tr(
    'DR auto-sync decides when to leave synchronous replication by the rules over the whole key space and their voters. It ignores rules over a range: Regions there may have no replica in the DR site, or lose their majority, and the mode does not change.',
  ),
  sources: [
    'tikv/pd: pkg/replication/replication_mode.go, checkStoreStatus',
    'https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment',
  ],
  liveCheck: 'pd-ctl config placement-rules show',
  example: {
    path: rulePath,
    bad: ruleFile({
      location_labels: '["zone", "host"]',
      start_key: '"7480000000000000ff6300000000000000f8"',
      end_key: '"7480000000000000ff6400000000000000f8"',
      count: '2',
      label_constraints: '[{"key": "zone", "op": "in", "values": ["east"]}]',
    }),
    good: ruleFile({
      location_labels: '["zone", "host"]',
      count: '2',
      label_constraints: '[{"key": "zone", "op": "in", "values": ["east"]}]',
    }),
    beside: { 'topology.yaml': drExample() },
  },
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined) return;
    for (const { rule, at } of cluster.placement?.ruleFiles.flatMap((file) => file.rules) ?? []) {
      if (rule.role === 'learner' || (rule.startKey === '' && rule.endKey === '')) continue;
      yield {
        at,
        template: tr(
          'This rule is for a range of keys. DR auto-sync looks only at rules for all keys, so it does not protect these Regions.',
        ),
        related: [related(mode.at, tr('DR auto-sync is on here.'))],
      };
    }
  },
};
