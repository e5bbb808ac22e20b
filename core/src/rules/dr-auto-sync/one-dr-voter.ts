import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drAutoSyncOf } from './mode';

export const oneDrVoter: Rule = {
  code: 'dr-auto-sync/one-dr-voter',
  severity: 'warning',
  title: tr('One DR store down ends synchronous replication'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    if (mode === undefined || mode.drReplicas === undefined || mode.drReplicas.value > 1) return;
    yield {
      at: mode.drReplicas.at,
      template: tr(
        'dr-replicas is {count}: as soon as a single DR store is down, PD stops synchronous replication, so RPO is no longer 0. Use 2 or more, with placement rules to match.',
      ),
      args: { count: mode.drReplicas.value },
      related: [related(mode.at, tr('The mode.'))],
    };
  },
};
