import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drExample } from './example';
import { drAutoSyncOf } from './mode';

export const oneDrVoter: Rule = {
  code: 'dr-auto-sync/one-dr-voter',
  severity: 'warning',
  title: tr('One DR store down ends synchronous replication'),
  why: tr(
    'With one voter in the DR site, any single store there may have the only copy of some Region. PD then leaves `sync` as soon as one DR store is down, however many are left, and RPO 0 is lost until everything is recovered. Two voters and a learner, as in the documentation, survive one failed store.',
  ),
  sources: [
    'https://github.com/tikv/pd/issues/7971',
    'https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment',
    'tikv/pd: pkg/replication/replication_mode.go, tickUpdateState',
  ],
  liveCheck: 'curl http://<pd>:2379/pd/api/v1/replication_mode/status',
  example: { bad: drExample({ primaryReplicas: 2, drReplicas: 1 }), good: drExample() },
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined || mode.drReplicas === undefined || mode.drReplicas.value > 1) return;
    yield {
      at: mode.drReplicas.at,
      template: tr(
        'dr-replicas is {count}: PD leaves sync, and with it RPO 0, as soon as a single DR store is down. Use 2 or more, with placement rules to match.',
      ),
      args: { count: mode.drReplicas.value },
      related: [related(mode.at, tr('The mode.'))],
    };
  },
};
