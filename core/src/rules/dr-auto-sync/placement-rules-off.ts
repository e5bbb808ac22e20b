import { tr } from '../../base/messages/message';
import { related, safeFix } from '../messages';
import type { Rule } from '../rule';
import { drExample } from './example';
import { drAutoSyncOf } from './mode';

export const placementRulesOff: Rule = {
  code: 'dr-auto-sync/placement-rules-off',
  severity: 'error',
  title: tr('DR auto-sync without placement rules'),
  why: tr(
    'Only placement rules say how many copies a site has. Without them PD spreads `max-replicas` copies freely, and chance decides for each Region which site has a majority.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment',
    'tikv/pd: pkg/replication/replication_mode.go',
  ],
  liveCheck: 'pd-ctl config show replication',
  example: {
    bad: drExample({ pd: '    replication.enable-placement-rules: false\n' }),
    good: drExample({ pd: '    replication.enable-placement-rules: true\n' }),
  },
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const { enablePlacementRules: rules } = cluster.replication;
    if (mode === undefined || rules.value || rules.at === undefined) return;
    yield {
      at: rules.at,
      template: tr(
        'DR auto-sync needs placement rules to put voters into both sites, and they are off. Set it to true.',
      ),
      related: [related(mode.at, tr('The mode.'))],
      fixes: [safeFix(tr('Set it to true'), {}, [{ at: rules.at, newText: 'true' }])],
    };
  },
};
