/** Prevents a guessed disk size from affecting any count or date. */

import { remembered } from '../../../base/collections/remembered';
import type { Component } from '../../results/size-result';
import { instancesOf } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import { diskWorkOf } from '../../sizing/demand';
import { diskBytesReader } from '../../sizing/disk-parts';
import type { Subject } from '../../sizing/subject';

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
 * assumes for such a disk.
 */
export const withoutGuessedDisks = remembered((demand: Demand): Demand => {
  const components = componentsWithUnknownDisks(demand.subject);
  if (components.length === 0) return demand;
  const works = demand.works.map((work) =>
    work.resource === 'disk-space' && components.includes(work.component)
      ? { ...work, typicalCapacity: undefined }
      : work,
  );
  return { ...demand, works };
});

/**
 * Returns true if the component holds data on disks of unknown size. No answer may then say that it has more stores
 * than it needs.
 */
export function fillsUnknownDisks(demand: Demand, component: Component): boolean {
  return (
    componentsWithUnknownDisks(demand.subject).includes(component) &&
    diskWorkOf(demand, component) !== undefined
  );
}
