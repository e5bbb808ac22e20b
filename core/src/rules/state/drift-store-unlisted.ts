import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { stateSources, storeDump, threeStores, topologyOf } from './example';

export const driftStoreUnlisted: Rule = {
  code: 'state/drift-store-unlisted',
  severity: 'warning',
  title: tr('A store of PD that the file does not list'),
  why: tr(
    'PD has a store that the file does not list: the file is old, or the deployer no longer manages that store. It still holds Regions, so it counts in what the cluster survives. An upgrade or a restart by the file skips it.',
  ),
  sources: stateSources,
  liveCheck: 'pd-ctl store',
  example: {
    bad: topologyOf(['z1', 'z2', 'z3']),
    good: topologyOf(['z1', 'z2', 'z3', 'z4']),
    beside: {
      'state/store.json': storeDump([...threeStores, { id: 4, address: '10.0.4.1:20160', zone: 'z4' }]),
    },
  },
  check: function* (cluster) {
    const { running } = cluster;
    for (const instance of running?.unlisted ?? []) {
      const store = running?.storeOf.get(instance);
      if (store === undefined) continue;
      yield {
        at: sectionKey(cluster, instance.role),
        template: tr('PD has a store {id} ({state}) that the file does not list; it is counted in.'),
        args: { id: instance.id, state: store.state },
        related: [related(store.at, tr('Store {id} of PD.'), { id: store.id })],
      };
    }
  },
};
