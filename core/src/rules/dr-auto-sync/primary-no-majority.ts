import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { drAutoSyncOf } from './mode';

export const primaryNoMajority: Rule = {
  code: 'dr-auto-sync/primary-no-majority',
  severity: 'error',
  title: tr('The primary site alone has no majority of the copies'),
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
