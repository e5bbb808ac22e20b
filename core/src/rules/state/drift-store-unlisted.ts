import { tr } from '../../base/messages/message';
import { asMap, mapAt } from '../../base/text/tree/walk';
import { isFailoverPod } from '../../input/cluster/pod-set';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

const messages = {
  unlisted: tr('PD has a store {id} ({state}) that the file does not list; the answers include it.'),
  perhapsFailover: tr(
    'PD has a store {id} ({state}) that the file does not list; the answers include it. A failover may have added it. The output of `kubectl get tidbcluster -o yaml` shows that.',
  ),
};

export const driftStoreUnlisted: Rule = {
  code: 'state/drift-store-unlisted',
  severity: 'warning',
  title: tr('A store of PD that the file does not list'),
  check: function* (cluster) {
    const { running, kind, root } = cluster;
    const mayBeFailover = kind === 'tidbcluster' && mapAt(asMap(root), 'status') === undefined;
    for (const instance of running?.unlisted ?? []) {
      const store = running?.storeOf.get(instance);
      // `state/failover-pods` reports the Pods that the manifest's `status` explains.
      if (store === undefined || isFailoverPod(cluster.kubernetes?.podSets, instance.id)) continue;
      yield {
        at: sectionKey(cluster, instance.role),
        template: mayBeFailover ? messages.perhapsFailover : messages.unlisted,
        args: { id: instance.id, state: store.state ?? '?' },
        related: [related(store.at, tr('Store {id} of PD.'), { id: store.id })],
      };
    }
  },
};
