import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { settingPlaces } from './pod-sets';

export const podManagementPolicy: Rule = {
  code: 'k8s/pod-management-policy',
  severity: 'information',
  title: tr('Pods that start one after the other'),
  why: tr(
    'With `OrderedReady` a Pod starts only when the one before it is ready. After an outage of the whole cluster nothing comes back: a PD or TiKV is not ready without a majority, and the majority never starts, because the first Pod does not become ready. TiDB Operator’s own default, `Parallel`, starts all at once.',
  ),
  sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-management-policies'],
  example: {
    bad: tidbCluster({ spec: 'podManagementPolicy: OrderedReady' }),
    good: tidbCluster({ spec: 'podManagementPolicy: Parallel' }),
  },
  onFragments: true,
  check: function* (cluster) {
    for (const at of settingPlaces(cluster, 'podManagementPolicy')) {
      if (at.text !== 'OrderedReady') continue;
      yield {
        at,
        template: tr(
          'With “OrderedReady” one Pod that does not get ready keeps all after it from starting; after a full outage that can be all of them. Use “Parallel”.',
        ),
        topic: 'k8s/pod-management-policy',
      };
    }
  },
};
