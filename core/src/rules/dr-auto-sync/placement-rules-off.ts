import { tr } from '../../base/messages/message';
import { related, safeFix } from '../messages';
import type { Rule } from '../rule';
import { drAutoSyncOf } from './mode';

export const placementRulesOff: Rule = {
  code: 'dr-auto-sync/placement-rules-off',
  severity: 'error',
  title: tr('DR auto-sync without placement rules'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const { enablePlacementRules: rulesEnabled } = cluster.replication;
    if (mode === undefined || rulesEnabled.value || rulesEnabled.at === undefined) return;
    yield {
      at: rulesEnabled.at,
      template: tr(
        'DR auto-sync needs placement rules to put voters into both sites, and they are off. Set it to true.',
      ),
      related: [related(mode.at, tr('The mode.'))],
      fixes: safeFix(tr('Set it to true'), {}, [{ at: rulesEnabled.at, newText: 'true' }]),
    };
  },
};
