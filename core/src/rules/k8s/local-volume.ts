import { tr } from '../../base/messages/message';
import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { asScalar, find } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import { itemsOf } from '../../input/formats/operator/validate/component';
import { isLocalClass } from '../../input/schemas/operator/local-class';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

export const localVolume: Rule = {
  code: 'k8s/local-volume',
  severity: 'information',
  title: tr('A volume that belongs to one Node'),
  why: tr(
    'A local volume is fast, but it belongs to its Node. When the Node is gone, the data is gone, and the Pod stays Pending until you delete its claim. A Pod that asks for more CPU or memory than its Node has left cannot move either. Disks of cloud machines are empty after a stop. The name of the storage class suggests that the volume is local.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-storage-class',
    'https://kubernetes.io/docs/concepts/storage/volumes/#local',
  ],
  liveCheck: 'kubectl get pv -o custom-columns=NAME:.metadata.name,LOCAL:.spec.local.path',
  example: {
    bad: tidbCluster({ tikv: 'storageClassName: local-storage' }),
    good: tidbCluster({ tikv: 'storageClassName: gp3' }),
  },
  onFragments: true,
  perPlace: ['name'],
  check: function* (cluster) {
    for (const set of podSetsOf(cluster, 'pd', 'tikv', 'tiflash')) {
      const at = classesOf(set).find(({ text, template }) => !template && isLocalClass(text));
      if (at === undefined) continue;
      yield {
        at,
        template: tr(
          '“{text}” looks like local disks: when a Node is lost, its Pod of {name} stays Pending until you delete its claim, and the data on it is gone. Have enough other copies.',
        ),
        args: { text: at.text, name: set.name },
      };
    }
  },
};

/** Of the data: a component's own, of its claims or volumes. */
function classesOf({ pods }: PodSet): ScalarNode[] {
  const maps = [
    pods,
    ...['storageClaims', 'volumes'].flatMap((list) => itemsOf(pods, list).map(({ map }) => map)),
  ];
  return maps.flatMap((map: MapNode) => asScalar(find(map, 'storageClassName')?.value) ?? []);
}
