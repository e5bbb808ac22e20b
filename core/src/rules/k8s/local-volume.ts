import { tr } from '../../base/messages/message';
import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { scalarAt } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import { isLocalClass } from '../../input/formats/operator/resources';
import { itemsOf } from '../../input/formats/operator/validate/component';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const localVolume: Rule = {
  code: 'k8s/local-volume',
  severity: 'information',
  title: tr('A volume that belongs to one Node'),
  onFragments: true,
  varyingArgs: ['name'],
  check: function* (cluster) {
    for (const set of podSetsOf(cluster, 'pd', 'tikv', 'tiflash')) {
      // Find the first storage class that looks local. Skip names that contain a template placeholder.
      const at = storageClassesOf(set).find(({ text, template }) => !template && isLocalClass(text));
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

/** Returns the storage classes that are set on the component, on its claims and on its volumes. */
function storageClassesOf({ pods }: PodSet): ScalarNode[] {
  const maps = [
    pods,
    ...['storageClaims', 'volumes'].flatMap((list) => itemsOf(pods, list).map(({ map }) => map)),
  ];
  return maps.flatMap((map: MapNode) => scalarAt(map, 'storageClassName') ?? []);
}
