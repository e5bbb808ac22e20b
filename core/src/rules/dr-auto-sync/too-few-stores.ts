import { tr } from '../../base/messages/message';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { drAutoSyncOf, drSitesOf, storesOfSite } from './mode';

export const tooFewStores: Rule = {
  code: 'dr-auto-sync/too-few-stores',
  severity: 'warning',
  title: tr('A site with fewer stores than replicas'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const key = mode?.labelKey?.text;
    if (mode === undefined || key === undefined || !isTiUP(cluster)) return;
    for (const { site, replicas } of drSitesOf(mode)) {
      const stores = storesOfSite(context.tikv, key, site.text);
      if (stores.length === 0 || stores.length >= replicas.value) continue;
      yield {
        at: replicas.at,
        template: tr(
          '{replicas} replicas in {key}={site}, which has {stores} TiKV: the missing replicas cannot be placed. Add stores.',
        ),
        args: { replicas: replicas.value, key, site: site.text, stores: stores.length },
        related: relatedForFirstFew(stores, ({ head, id }) =>
          related(head, tr('{store} is there.'), { store: id }),
        ),
      };
    }
  },
};
