import { tr } from '../../base/messages/message';
import { find } from '../../base/text/tree/walk';
import { dataVolume } from '../../input/formats/operator/resources';
import { itemsOf, textOf } from '../../input/formats/operator/validate/component';
import type { Rule } from '../rule';
import { groups } from './groups-example';
import { podSetsOf } from './pod-sets';

export const dataOnContainer: Rule = {
  code: 'k8s/data-on-container',
  severity: 'error',
  title: tr('Data in the container instead of the volume'),
  why: tr(
    'TiDB Operator v2 needs a volume named “data”, and the API server checks only the name. A mount of `type: data` decides where the data goes. Without one the process writes into the container’s own file system, and the data is lost at the next restart of the Pod.',
  ),
  sources: [
    'pingcap/tidb-operator main: api/core/v1alpha1, VolumeMountType',
    'https://docs.pingcap.com/tidb-in-kubernetes/dev/',
  ],
  example: {
    bad: groups({ volumes: '- name: data\n  mounts: []\n  storage: 1Ti' }),
    good: groups({}),
  },
  onFragments: true,
  check: function* (cluster) {
    if (cluster.kind !== 'operator-v2') return;
    for (const { pods, name, instances } of podSetsOf(cluster, 'pd', 'tikv', 'tiflash')) {
      const volumes = itemsOf(pods, 'volumes');
      if (volumes.length === 0 || instances.length === 0 || dataVolume(pods) !== undefined) continue;
      const data = volumes.find(({ map }) => textOf(map, 'name') === 'data');
      const at = find(data?.map, 'mounts')?.key ?? find(data?.map, 'name')?.value;
      // Without a volume of that name the API server refuses the group.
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
