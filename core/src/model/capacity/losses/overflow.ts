/** Finds the failure domain whose disks are too full for a repair, so that PD puts the rest of its copies elsewhere. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import type { CopyRule } from '../../mean-shares/copy-rule';
import { isAssumedDomain } from '../assumed-domains';
import type { FleetGroup, StoreWithCopies } from '../fleet';
import { crowdedCopies, proportionalCopies } from '../placed-copies';
import { isBeyond } from '../usage';

export interface Overflow {
  /** The widest level on which the copies of a Region come closer together, such as `zone` or `machine`. */
  readonly level: string;
  /** The full domain of that level. It is undefined if no file names it. */
  readonly name: string | undefined;
}

const holdsTikvData = ({ process: store, held }: StoreWithCopies) => store.component === 'tikv' && held > 0;

/**
 * Returns the widest domain among `groups` whose stores are all too full while the copies are as far apart as possible,
 * and hold less once PD gives that up. One of them must be a target of the repair. The result is undefined if the copies
 * can stay apart.
 */
export function overflowOf(
  groups: readonly FleetGroup[],
  rules: readonly CopyRule[],
  isTooFull: (store: StoreWithCopies) => boolean,
  isTarget: (store: StoreWithCopies) => boolean = () => true,
): Overflow | undefined {
  const apart = proportionalCopies(groups, rules);
  if (!apart.some(isTooFull)) return undefined;
  const crowded = crowdedCopies(groups, rules);
  const stores = apart.flatMap((store, index) =>
    holdsTikvData(store)
      ? { store, givenAway: store.group.count * (store.held - (crowded[index]?.held ?? 0)) }
      : [],
  );
  const overflowingGroup = (domainOf: (store: StoreWithCopies) => unknown) =>
    [...groupBy(stores, ({ store }) => domainOf(store)).values()].find(
      (domain) =>
        domain.every(({ store }) => isTooFull(store)) &&
        domain.some(({ store }) => isTarget(store)) &&
        isBeyond(sum(domain.map(({ givenAway }) => givenAway)), 0),
    )?.[0].store.group;
  const depths = Math.max(0, ...apart.map(({ group }) => group.location.size));
  for (let depth = 0; depth < depths; depth++) {
    const full = overflowingGroup(({ group }) => [...group.location.values()].slice(0, depth + 1).join('/'));
    const [level, name = ''] = [...(full?.location ?? [])][depth] ?? [];
    if (level !== undefined) return { level, name: isAssumedDomain(name) ? undefined : name };
  }
  const machines = overflowingGroup(({ group }) => group);
  return machines && { level: 'machine', name: machines.machines[0]?.[0]?.machineName };
}
