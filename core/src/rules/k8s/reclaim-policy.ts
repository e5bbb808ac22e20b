import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { settingPlaces } from './pod-sets';

export const reclaimPolicy: Rule = {
  code: 'k8s/reclaim-policy',
  severity: 'information',
  title: tr('Volumes that go with their claims'),
  why: tr(
    'TiDB Operator sets the reclaim policy of all volumes that the cluster uses. With `Delete` a volume is destroyed together with its claim: who deletes a namespace, a claim, or the cluster with its claims deletes the data, and nothing brings it back but a backup. With `Retain` the volume stays and can be bound again.',
  ),
  sources: ['https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster'],
  liveCheck: 'kubectl get pv -l app.kubernetes.io/instance=CLUSTER',
  example: {
    bad: tidbCluster({ spec: 'pvReclaimPolicy: Delete' }),
    good: tidbCluster({ spec: 'pvReclaimPolicy: Retain' }),
  },
  onFragments: true,
  check: function* (cluster) {
    for (const at of settingPlaces(cluster, 'pvReclaimPolicy')) {
      if (at.text !== 'Delete') continue;
      yield {
        at,
        template: tr(
          'With “Delete” the data is lost for good as soon as a claim is deleted. Use “Retain” if the data matters.',
        ),
        topic: 'k8s/reclaim-policy',
        fixes: [choiceFix(tr('Keep the volumes: Retain'), {}, replaceScalar(at, 'Retain'))],
      };
    }
  },
};
