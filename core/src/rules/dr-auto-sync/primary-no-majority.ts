import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drExample } from './example';
import { drAutoSyncOf } from './mode';

export const primaryNoMajority: Rule = {
  code: 'dr-auto-sync/primary-no-majority',
  severity: 'error',
  title: tr('The primary site alone has no majority of the copies'),
  why: tr(
    'When the DR site fails, the primary site continues alone and needs a majority of the voters. If the DR site has as many or more, every Region loses its quorum, and PD does not switch to `async`, because that would not help.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment',
    'tikv/pd: pkg/replication/replication_mode.go, tickUpdateState',
  ],
  liveCheck: 'pd-ctl config placement-rules show',
  example: { bad: drExample({ primaryReplicas: 2 }), good: drExample() },
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const { primaryReplicas: primary, drReplicas: dr } = mode ?? {};
    if (primary === undefined || dr === undefined || primary.value > dr.value) return;
    yield {
      at: primary.at,
      template: tr(
        '{primary} voters in the primary site and {dr} in the DR site: when the DR site fails, the remaining {primary} are not a majority of {all}, and the cluster stops. Give the primary site more.',
      ),
      args: { primary: primary.value, dr: dr.value, all: primary.value + dr.value },
      related: [related(dr.at, tr('The DR site.'))],
    };
  },
};
