import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drAutoSyncOf } from './mode';

export const primaryNoMajority: Rule = {
  code: 'dr-auto-sync/primary-no-majority',
  severity: 'error',
  title: tr('The primary site alone has no majority of the replicas'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const { primaryReplicas, drReplicas } = mode ?? {};
    if (primaryReplicas === undefined || drReplicas === undefined || primaryReplicas.value > drReplicas.value)
      return;
    yield {
      at: primaryReplicas.at,
      template: tr(
        '{primary} voters in the primary site and {dr} in the DR site: when the DR site fails, the remaining {primary} are not a majority of {all}, and the cluster stops. Give the primary site more.',
      ),
      args: {
        primary: primaryReplicas.value,
        dr: drReplicas.value,
        all: primaryReplicas.value + drReplicas.value,
      },
      related: [related(drReplicas.at, tr('The DR site.'))],
    };
  },
};
