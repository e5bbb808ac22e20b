/** Reports a TiKV store with too many Regions. It uses the counts of a dump, or else an estimate from the plan. */

import { tr } from '../../base/messages/message';
import { manyRegionsOf } from '../../model/capacity/many-regions';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf, relatedPlannedData } from './sized';

export const regionsPerStore: Rule = {
  code: 'resources/regions-per-store',
  severity: 'warning',
  title: tr('Many Regions on one TiKV'),
  check: function* (cluster, context) {
    const many = manyRegionsOf(cluster, () => clusterSizingOf(cluster, context)?.described);
    if (many === undefined) return;
    const { severity, text, store } = many;
    const sizing = store ? undefined : clusterSizingOf(cluster, context);
    yield {
      at: store?.head ?? sectionKey(cluster, 'tikv'),
      severity,
      ...text,
      ...(sizing && { related: [relatedPlannedData(sizing)], judgesLoad: true }),
    };
  },
};
