/** Prevents a guessed disk size from affecting any count or date. */

import { remembered } from '../../base/collections/remembered';
import type { Component } from '../results/size-result';
import { instancesOf } from '../sizing/components';
import type { Demand } from '../sizing/demand';
import { diskWorkOf } from '../sizing/demand';
import { diskParts } from '../sizing/disk-parts';
import type { Subject } from '../sizing/subject';

/**
 * Returns the components that have a store whose disk no file gives. Nodes that are still to be bought have the disk
 * that the order names.
 */
export const withUnknownDisks = remembered(({ cluster, plan }: Subject): readonly Component[] => {
  const diskOf = diskParts(cluster);
  const isFormula = plan?.formulas.some(({ name }) => name === 'store_disk');
  return (isFormula ? (['tiflash'] as const) : (['tikv', 'tiflash'] as const)).filter((component) =>
    instancesOf(cluster, component).some((store) => diskOf(store) === undefined),
  );
});

/** Returns the demand with no limit for disks of unknown size. */
export const onStatedDisks = remembered((demand: Demand): Demand => {
  const unknown = withUnknownDisks(demand.subject);
  if (unknown.length === 0) return demand;
  const works = demand.works.map((work) =>
    work.resource === 'disk-space' && unknown.includes(work.component) ? { ...work, usual: undefined } : work,
  );
  return { ...demand, works };
});

/** Returns true if the component holds data on disks of unknown size. None of its stores may then be called spare. */
export function fillsUnknownDisks(demand: Demand, component: Component): boolean {
  return withUnknownDisks(demand.subject).includes(component) && diskWorkOf(demand, component) !== undefined;
}
