/** Reports a TiFlash whose first data directory is on a small disk. TiFlash writes all new data there first. */

import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { mapAt } from '../../base/text/tree/walk';
import { isUnder } from '../../input/cluster/apply-plan';
import { findPath } from '../../input/formats/keys';
import { givesDisk } from '../../input/formats/plan/machine-types';
import type { Plan, PlanDiskEntry } from '../../input/formats/plan/plan';
import { type EffectiveInstance, hostOf, idOf, placeOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf } from '../tiup/instances';

/** The least size of the first disk, as a fraction of all disks of a node. Source: TiDB's hardware requirements. */
const minFirstDiskShare = 0.1;

export const smallFirstDisk: Rule = {
  code: 'tiflash/small-first-disk',
  severity: 'information',
  title: tr('TiFlash writes first to its smallest disk'),
  onFragments: true,
  check: function* (cluster, context) {
    const { plan } = context;
    if (plan === undefined) return;
    for (const instance of instancesOf(cluster, context)) {
      if (instance.section.role !== 'tiflash') continue;
      const disks = dataDisksOf(instance, plan);
      const sizes = disks?.map(({ size }) => size?.value.mid);
      const [firstDisk] = disks ?? [];
      if (disks === undefined || sizes === undefined || sizes.includes(undefined)) continue;
      const share = (sizes[0] ?? 0) / sizes.reduce<number>((sum, size) => sum + (size ?? 0), 0);
      if (disks.length < 2 || share >= minFirstDiskShare) continue;
      yield {
        at: dirsPlace(instance),
        template: tr(
          'The first directory of {id} is on {path}, which has {share} % of its disk space: TiFlash writes new data there, and stops when it is full. List a disk with 10 % or more first.',
        ),
        args: {
          id: idOf(instance),
          path: firstDisk?.path?.value ?? '',
          share: Math.round(share * 1000) / 10,
        },
        related: [related(firstDisk?.path?.at, tr('The disk.'))],
      };
    }
  },
};

/** Returns the planned disk of each data directory. Returns undefined if one has no disk, or if two share a disk. */
function dataDisksOf(instance: EffectiveInstance, plan: Plan): readonly PlanDiskEntry[] | undefined {
  const dirs = textOf(instance.values, 'data_dir').split(',');
  // As in sizing, use the machine's own disks, or else those of its component, or else the default ones.
  const hardwareCandidates = [
    plan.hosts.get(hostOf(instance)),
    plan.hardware.get('tiflash'),
    plan.hardware.get('default'),
  ];
  const plannedDisks = hardwareCandidates.find(givesDisk)?.disks ?? [];
  const diskOfEachDir = dirs.flatMap((dir) => {
    const containingDisks = plannedDisks.filter(
      ({ path }) => path !== undefined && isUnder(dir.trim(), path.value),
    );
    const [innermost] = containingDisks.sort(
      (a, b) => (b.path?.value ?? '').length - (a.path?.value ?? '').length,
    );
    return innermost === undefined ? [] : [innermost];
  });
  return diskOfEachDir.length === dirs.length && new Set(diskOfEachDir).size === dirs.length
    ? diskOfEachDir
    : undefined;
}

/** Returns the place that lists the instance's data directories. */
function dirsPlace(instance: EffectiveInstance): Place {
  const config = mapAt(instance.node, 'config');
  const dirList = findPath(config, 'storage.latest.dir') ?? findPath(config, 'storage.main.dir');
  return dirList?.pair.key ?? placeOf(instance, 'data_dir');
}
