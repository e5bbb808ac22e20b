import { tr } from '../../base/messages/message';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { drExample } from './example';
import { drAutoSyncOf, storesOf } from './mode';

export const tooFewStores: Rule = {
  code: 'dr-auto-sync/too-few-stores',
  severity: 'warning',
  title: tr('A site with fewer stores than copies'),
  why: tr(
    'PD puts one copy of a Region on a store at most. A site with fewer stores than its replicas never gets them all, and placement rules that ask for them stay unmet.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment',
    'https://docs.pingcap.com/tidb/stable/configure-placement-rules',
  ],
  liveCheck: 'pd-ctl region check miss-peer',
  example: {
    bad: drExample({ zones: ['east', 'east', 'east', 'west'] }),
    good: drExample({ zones: ['east', 'east', 'east', 'west', 'west'] }),
  },
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const key = mode?.labelKey?.text;
    if (mode === undefined || key === undefined || !isTiUP(cluster)) return;
    for (const [site, replicas] of [
      [mode.primary, mode.primaryReplicas],
      [mode.dr, mode.drReplicas],
    ] as const) {
      if (site === undefined || replicas === undefined) continue;
      const stores = storesOf(context.tikv, key, site.text);
      if (stores.length === 0 || stores.length >= replicas.value) continue;
      yield {
        at: replicas.at,
        template: tr(
          '{replicas} replicas in {key}={site}, which has {stores} TiKV: the copies that are missing cannot be placed. Add stores.',
        ),
        args: { replicas: replicas.value, key, site: site.text, stores: stores.length },
        related: relatedAll(
          stores,
          ({ head }) => head,
          tr('{store} is there.'),
          ({ id }) => ({ store: id }),
        ),
      };
    }
  },
};
