/**
 * Groups losses that differ only in the sizes of the lost disks, and chooses the few that bound the others. Such losses
 * are of one *kind*. The more disk space a loss takes, the *heavier* it is, and the more each remaining store must hold.
 */

import { cached, groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { uniqueLabelValue } from '../../mean-shares/unique-label';
import { type Fleet, type FleetGroup, type FleetProcess, pathOf } from '../fleet';
import { storesIn } from '../shares';
import { matchesLocation } from '../tolerance';

export interface WeighedLoss {
  /** The machines or domains that fail. Only their identity matters. */
  readonly parts: readonly object[];
  /** The disk space of the lost TiKV stores. */
  readonly bytes: number;
}

/** With at most this many different weights, a kind has no more losses than bounds, and all are judged. */
const maxUnbounded = 4;

/** Returns true if the losses of one kind have enough different weights to gain from their bounds. */
export function isWorthBounding(losses: readonly Pick<WeighedLoss, 'bytes'>[]): boolean {
  return losses.length > maxUnbounded && new Set(losses.map(({ bytes }) => bytes)).size > maxUnbounded;
}

/**
 * Returns the losses of one kind that can be the worst for some store, the heaviest first:
 * - For each store, the heaviest loss that it survives. The largest store is often the busiest, so one loss is too few.
 * - The lightest loss, because a small disk gets a larger share of the writes while the disks are emptier.
 */
export function boundingLosses<Loss extends WeighedLoss>(losses: readonly Loss[]): Loss[] {
  const sorted = losses.toSorted((a, b) => b.bytes - a.bytes);
  const sparing = (sorted[0]?.parts ?? []).flatMap(
    (part) => sorted.find(({ parts }) => !parts.includes(part)) ?? [],
  );
  return [...new Set([...sorted.slice(0, 1), ...sparing, ...sorted.slice(-1)])];
}

/** Returns the disk space of the TiKV stores among these processes, in bytes. */
export function tikvBytesOf(processes: readonly FleetProcess[]): number {
  return sum(processes.map(({ component, diskWeight }) => (component === 'tikv' ? diskWeight : 0)));
}

/**
 * Returns the kind of a loss of the processes `lost` on one machine of a group. `lostStores` is the number of all
 * TiKV stores that fail at the same time.
 */
export function lossKindOf(
  fleet: Fleet,
  group: FleetGroup,
  lost: readonly FleetProcess[],
  lostStores: number,
): string {
  const { application } = fleet.tolerance;
  // While no zone holds two copies of a Region, all stores of a zone share a repair, whatever their rack or machine is.
  const isZoneWide = lostStores < smallestZoneOf(fleet);
  const zoneKey = zoneKeyOf(fleet);
  const places = group.processes.map(({ labels }) => (isZoneWide ? labels.get(zoneKey) : pathOf(labels)));
  // Otherwise a lost store's copies may have to stay on its machine, so a small machine can be the worst.
  const sparesStore = tikvBytesOf(lost) < tikvBytesOf(group.processes);
  const hardware = sparesStore && !isZoneWide ? `exactly ${group.kind}` : sizelessKindOf(fleet, group);
  const isNear = application !== undefined && matchesLocation(group.location, application);
  return `${hardware} ${places} ${isNear} ${lost.map(({ index }) => index)}`;
}

/** Returns a number that is equal for machines that differ at most in the sizes of TiKV's disks. */
function sizelessKindOf(fleet: Fleet, { pools, processes }: FleetGroup): number {
  const isTikv = (user: number) =>
    processes.some(({ index, component }) => index === user && component === 'tikv');
  const text = JSON.stringify([
    pools.map((pool) => (pool.resource === 'disk-space' && pool.users.every(isTikv) ? pool.users : pool)),
    processes.map(({ component, rules }) => [component, rules]),
  ]);
  const numbers = kindNumbers(fleet);
  return cached(numbers, text, () => numbers.size);
}

const kindNumbers = remembered((_: Fleet) => new Map<string, number>());

/** Returns the widest location label of TiKV's first rule. */
function zoneKeyOf({ rules }: Fleet): string {
  return rules.find(({ component }) => component === 'tikv')?.locationLabels[0]?.toLowerCase() ?? '';
}

/** Returns the number of TiKV stores in the smallest zone, or 0 if levels below the zone can affect where copies go. */
const smallestZoneOf = remembered((fleet: Fleet): number => {
  const [rule, otherRule] = fleet.rules.filter(({ component }) => component === 'tikv');
  const key = zoneKeyOf(fleet);
  if (rule === undefined || otherRule !== undefined || !['', key].includes(rule.isolationLevel.toLowerCase()))
    return 0;
  const zones = groupBy(
    storesIn(fleet.groups).filter(
      ({ process: store }) => store.component === 'tikv' && store.rules.length > 0,
    ),
    ({ process: store }) => store.labels.get(key)?.toLowerCase() ?? uniqueLabelValue,
  );
  if (zones.size < rule.count || zones.has(uniqueLabelValue)) return 0;
  return Math.min(...[...zones.values()].map((stores) => sum(stores.map(({ group }) => group.count))));
});
