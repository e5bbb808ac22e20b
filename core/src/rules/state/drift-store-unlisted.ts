import { tr } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const driftStoreUnlisted: Rule = {
  code: 'state/drift-store-unlisted',
  severity: 'warning',
  title: tr('A store of PD that the file does not list'),
  check: function* (cluster) {
    const { running } = cluster;
    for (const instance of running?.unlisted ?? []) {
      const store = running?.storeOf.get(instance);
      if (store === undefined) continue;
      yield {
        at: sectionKey(cluster, instance.role),
        template: tr('PD has a store {id} ({state}) that the file does not list; the answers include it.'),
        args: { id: instance.id, state: store.state ?? '?' },
        related: [related(store.at, tr('Store {id} of PD.'), { id: store.id })],
      };
    }
  },
};
