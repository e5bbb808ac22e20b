import { tr } from '../../base/messages/message';
import { find } from '../../base/text/tree/walk';
import { dataVolume } from '../../input/formats/operator/resources';
import { itemsOf, textOf } from '../../input/formats/operator/validate/component';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const dataOnContainer: Rule = {
  code: 'k8s/data-on-container',
  severity: 'error',
  title: tr('Data in the container instead of the volume'),
  onFragments: true,
  check: function* (cluster) {
    if (cluster.kind !== 'operator-v2') return;
    for (const { pods: podSpec, name, instances } of podSetsOf(cluster, 'pd', 'tikv', 'tiflash')) {
      const volumes = itemsOf(podSpec, 'volumes');
      if (volumes.length === 0 || instances.length === 0 || dataVolume(podSpec) !== undefined) continue;
      const volumeNamedData = volumes.find(({ map }) => textOf(map, 'name') === 'data');
      const at = find(volumeNamedData?.map, 'mounts')?.key ?? find(volumeNamedData?.map, 'name')?.value;
      // Without a volume named `data`, the API server already rejects the group.
      if (at === undefined) continue;
      yield {
        at,
        template: tr(
          'No volume of {name} has a mount of “type: data”: the data is written into the container and gone with its next restart. Add “type: data” to the mount.',
        ),
        args: { name },
      };
    }
  },
};
