import { tr } from '../../base/messages/message';
import { find } from '../../base/text/tree/walk';
import { dataVolume } from '../../input/formats/operator/resources';
import { itemsOf, textOf } from '../../input/formats/operator/validate/component';
import { related } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const unusedVolume: Rule = {
  code: 'k8s/unused-volume',
  severity: 'warning',
  title: tr('A data volume that nothing writes to'),
  onFragments: true,
  check: function* (cluster) {
    if (cluster.kind !== 'operator-v2') return;
    for (const { pods: podSpec, name } of podSetsOf(cluster, 'pd', 'tikv', 'tiflash')) {
      // TiDB Operator 2 uses only the last volume that has a mount of type `data`.
      const usedVolume = dataVolume(podSpec);
      const usedName = find(usedVolume, 'name')?.value;
      for (const { map, head } of itemsOf(podSpec, 'volumes')) {
        const hasDataMount = itemsOf(map, 'mounts').some((mount) => textOf(mount.map, 'type') === 'data');
        if (map === usedVolume || !hasDataMount) continue;
        yield {
          at: find(map, 'name')?.value ?? head,
          template: tr(
            '{name} has one data folder, on the volume “{used}”: nothing is written to “{volume}”. Remove it, and expand the other one.',
          ),
          args: { name, used: textOf(usedVolume, 'name') ?? '', volume: textOf(map, 'name') ?? '' },
          related: [related(usedName, tr('The volume in use.'))],
        };
      }
    }
  },
};
