import { tr } from '../../base/messages/message';
import { drAutoSyncOf } from '../dr-auto-sync/mode';
import { related } from '../messages';
import { rulesOfRuleFiles } from '../placement-sets';
import type { Rule } from '../rule';

export const drNotGlobal: Rule = {
  code: 'placement-rules/dr-not-global',
  severity: 'warning',
  title: tr('DR auto-sync ignores rules for a range of keys'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined) return;
    for (const { rule, at } of rulesOfRuleFiles(cluster)) {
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
