/** Prevents a guessed disk size from affecting any count or date. */

import { remembered } from '../../../base/collections/remembered';
import type { Description } from '../../description/describe';
import type { Component } from '../../results/size-result';
import { instancesOf } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import { diskWorkOf } from '../../sizing/demand';
import { diskBytesReader } from '../../sizing/disk-parts';
import { fillGrowthOf, statedFillOf } from '../../sizing/measured/stated-fill';
import type { Subject } from '../../sizing/subject';
import type { Work } from '../../sizing/work';

/**
 * Returns the components in which some store has an unknown disk size. Nodes that are still to be bought do not count,
 * because their disk size is part of the order.
 */
export const componentsWithUnknownDisks = remembered(({ cluster, plan }: Subject): readonly Component[] => {
  const diskOf = diskBytesReader(cluster);
  const isTikvDiskSetByFormula = plan?.formulas.some(({ name }) => name === 'store_disk');
  return (isTikvDiskSetByFormula ? (['tiflash'] as const) : (['tikv', 'tiflash'] as const)).filter(
    (component) => instancesOf(cluster, component).some((store) => diskOf(store) === undefined),
  );
});

/**
 * Returns the demand with no limit for disks of unknown size. It removes `typicalCapacity`, the size that a `Work`
 * assumes for such a disk. A stated fill needs no size, so it takes the place of TiKV's amount of data.
 */
export const withoutGuessedDisks = remembered((demand: Demand): Demand => {
  const components = componentsWithUnknownDisks(demand.subject);
  if (components.length === 0) return demand;
  const hasStatedFill = demand.works.some(({ isStatedFill }) => isStatedFill);
  const works = demand.works.flatMap((work) => {
    if (work.resource !== 'disk-space' || work.isStatedFill || !components.includes(work.component))
      return work;
    return hasStatedFill && work.component === 'tikv' ? [] : { ...work, typicalCapacity: undefined };
  });
  return { ...demand, works };
});

/** Returns the work by which a component's disk space is judged: its amount of data, or a stated fill. */
export function judgedDiskWorkOf(demand: Demand, component: Component): Work | undefined {
  return withoutGuessedDisks(demand).works.find(
    (work) => work.component === component && work.resource === 'disk-space',
  );
}

/**
 * Returns true if the component holds data on disks of unknown size and fill. No answer may then say that it has more
 * stores than it needs.
 */
export function fillsUnknownDisks(demand: Demand, component: Component): boolean {
  return (
    componentsWithUnknownDisks(demand.subject).includes(component) &&
    diskWorkOf(withoutGuessedDisks(demand), component) !== undefined
  );
}

/**
 * Returns the bytes of one copy of all data today, or 0 where they are unknown. For a stated fill, they are those on the
 * disks that stand in for the unknown ones, so they may only be compared with the fleet's disks.
 */
export function copyBytesOf({ data, demand }: Description, component: 'tikv' | 'tiflash'): number {
  const { subject } = demand;
  const stated = component === 'tikv' && !data.isReplaced ? statedFillOf(subject) : undefined;
  if (stated) return (stated.usedBytes.mid * fillGrowthOf(demand)(0, 'mid')) / subject.copies;
  if (data.isAssumed) return 0;
  return data.regions * (component === 'tikv' ? data.copyBytes : (data.tiflashCopyBytes ?? 0));
}
