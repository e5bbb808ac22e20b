import { tr } from '../../base/messages/message';
import { kindOfClass, volumeClassesOf } from '../../input/formats/operator/volume-kind';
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
      const at = volumeClassesOf(set).find((name) => name && kindOfClass(name, cluster) === 'local');
      if (at === undefined) continue;
      yield {
        at,
        template: tr(
          '“{text}” looks like local disks: when a Node is lost, its Pod of {name} stays Pending until you delete its PVC, and the data on it is gone. Keep enough replicas on other Nodes.',
        ),
        args: { text: at.text, name: set.name },
      };
    }
  },
};
