/** Reports TiFlash that shares a machine with TiKV and has no resource limits. */

import { tr } from '../../base/messages/message';
import { asMap, find } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import { related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { topLevelDirOf } from '../tiup/disks';

/** The fewest machines for which the rule applies. A cluster on one or two machines is a trial. */
const minMachines = 3;

export const besideTiKV: Rule = {
  code: 'tiflash/beside-tikv',
  severity: 'information',
  onFragments: true,
  title: tr('TiFlash on a machine of TiKV'),
  check: function* (cluster, { byHost, ofRole }) {
    if (!isTiUP(cluster) || byHost.all.length < minMachines) return;
    const pairsOnOneMachine = ofRole('tiflash').flatMap((tiflash) => {
      const sameMachine = byHost.get(tiflash.host?.value ?? '') ?? [];
      const tikv = sameMachine.find(({ role }) => role === 'tikv');
      return tikv === undefined || hasLimits(tiflash) ? [] : [{ tiflash, tikv }];
    });
    const [first] = pairsOnOneMachine;
    if (first === undefined) return;
    const { tiflash, tikv } = first;
    const disk = commonDisk(tiflash, tikv);
    yield {
      at: tiflash.head,
      template: disk === undefined ? messages.machine : messages.disk,
      args: { tiflash: tiflash.id, tikv: tikv.id, count: pairsOnOneMachine.length, disk: disk ?? '' },
      related: [related(tikv.head, tr('The TiKV.'))],
    };
  },
};

/** Returns true if the instance has `resource_control`, which shows that the sharing is deliberate. */
function hasLimits({ node }: Instance): boolean {
  return find(asMap(node), 'resource_control') !== undefined;
}

/** Returns the top-level directory, such as `/data1`, if the own `data_dir` of both instances is under it. */
function commonDisk(one: Instance, other: Instance): string | undefined {
  const [a, b] = [one, other].map(({ node }) => dataDirOf({ node }));
  if (a === undefined || b === undefined || !a.startsWith('/')) return undefined;
  return topLevelDirOf(a) === topLevelDirOf(b) ? topLevelDirOf(a) : undefined;
}

const messages = {
  machine: tr(
    '{tiflash} and {tikv} are on one machine (pairs like this: {count}): large queries of TiFlash slow TiKV down. Give TiFlash its own machines, or resource limits.',
  ),
  disk: tr(
    '{tiflash} and {tikv} are on one machine and keep their data on {disk} (pairs like this: {count}): large queries slow TiKV down, and both fill one disk. Give TiFlash its own machines, or at least its own disks.',
  ),
};
