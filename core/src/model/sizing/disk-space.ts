/** TiKV's disks: how full the fullest one is, and how many stores keep all copies below the headroom. */

import type { Interval } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import { type Survived, survivedBy } from './failure';
import { fewest } from './fewest';
import { extended, type Fleet, type NewStore, newFleet, presentFleet, roomOf, survivorsOf } from './fleet';
import { type End, type Growing, grown } from './growing';
import { evenSpread, hasRoomFor, type Room, rebuiltSpread } from './room';
import type { Subject } from './subject';
import type { StoreDisks } from './usable';

export interface DiskSpace {
  /** Share of a disk that data may take. */
  readonly limit: number;
  /** How full the fullest disk is after some months, all stores up. */
  readonly use: (month: number) => number;
  /** The domain or store that is fullest; nothing where all are alike. */
  readonly fullest: string | undefined;
  /** The fewest stores that hold the data, also when PD has made the copies of a lost one again. */
  readonly stores: (month: number, end: End) => number;
}

/** Bytes of one copy on the disks, which grow with the data, and those that each store keeps for its Raft log. */
interface Held {
  readonly copy: Interval;
  readonly own: Interval;
}

/** Nothing where the data is not known. */
export function diskSpaceOf(
  subject: Subject,
  sheet: Sheet,
  disks: StoreDisks | undefined,
  growing: Growing,
): DiskSpace | undefined {
  const limit = sheet.value('usable_share')?.mid;
  const disk = sheet.value('store_disk')?.mid;
  const held = heldOf(subject, sheet);
  if (!subject.workload.knowsData || limit === undefined || held === undefined) return undefined;
  if (disk === undefined || disk <= 0 || limit <= 0) return undefined;
  const survived = survivedBy(subject);
  const { domains } = subject.wanted;
  const present =
    disks !== undefined && domains === subject.domains
      ? disks.fleet
      : presentFleet(domains, disks?.bytesOf ?? (() => disk));
  const each: NewStore = { diskBytes: disk, onMachine: storesOnMachine(present) };
  // The search comes by the same numbers month after month.
  const known = new Map<number, Fleet>();
  const fleetOf = (stores: number): Fleet => {
    const found = known.get(stores) ?? fleetWith(stores);
    known.set(stores, found);
    return found;
  };
  const fleetWith = (stores: number): Fleet => {
    const more = stores - subject.shapes.tikv.count;
    if (more < 0 || subject.shapes.tikv.count === 0) return newFleet(stores, survived.domains, each);
    return more === 0 ? present : extended(present, more, survived.domains !== undefined, each);
  };
  const data = (month: number, end: End) => grown(held.copy, growing.data, month, end);
  const spread = { replicas: Math.round(subject.replicas), isolated: isIsolated(subject) };
  return {
    limit,
    use: (month) => fillOf(present, data(month, 'mid'), held.own.mid, spread.replicas),
    fullest: fullestOf(subject, disks),
    stores: (month, end) =>
      fewest(
        (stores) => holds(fleetOf(stores), data(month, end), held.own[end], { limit, survived, ...spread }),
        Math.max(1, subject.replicas),
      ),
  };
}

function heldOf({ stores, replicas, copies, measured }: Subject, sheet: Sheet): Held | undefined {
  const all = sheet.value('storage_provisioned');
  if (all === undefined) return undefined;
  const own = sheet.value('raft_log') ?? { low: 0, mid: 0, high: 0 };
  // What was measured are the copies that are there; a model counts all that there should be.
  const count = measured.usedBytes === undefined ? replicas : copies;
  const copy = (end: End) => Math.max(0, all[end] - own[end] * stores) / count;
  return { copy: { low: copy('low'), mid: copy('mid'), high: copy('high') }, own };
}

interface Wanted {
  readonly limit: number;
  readonly survived: Survived;
  readonly replicas: number;
  /** PD never puts two copies in one domain, not even to make a lost one again. */
  readonly isolated: boolean;
}

function holds(fleet: Fleet, data: number, own: number, wanted: Wanted): boolean {
  const { limit, survived, replicas, isolated } = wanted;
  const room = roomOf(fleet, limit, own);
  if (!hasRoomFor(room, data, evenSpread(room, replicas))) return false;
  return survived.failures.every((failure) =>
    survivorsOf(fleet, failure).every((rest) => {
      const left = roomOf(rest, limit, own);
      return hasRoomFor(left, data, rebuiltSpread(left, replicas, isolated));
    }),
  );
}

function isIsolated({ cluster, wanted }: Subject): boolean {
  const level = cluster.replication.isolationLevel.value.toLowerCase();
  return level !== '' && level === wanted.domains.level?.toLowerCase();
}

/** As most machines have it. */
function storesOnMachine(fleet: Fleet): number {
  const kinds = fleet.flatMap(({ count, machines }) =>
    machines.map((machine) => ({ stores: machine.stores, count: machine.count * count })),
  );
  const [most] = kinds.sort((a, b) => b.count - a.count);
  return most?.stores ?? 1;
}

/** A disk that is fuller than this many times is too small by any measure. */
const fillMost = 2 ** 20;

/** The share up to which the disks must be filled so that all copies find room. */
function fillOf(fleet: Fleet, data: number, own: number, replicas: number): number {
  const fits = (share: number) => {
    const room: Room = roomOf(fleet, share, own);
    return hasRoomFor(room, data, evenSpread(room, replicas));
  };
  let high = 1;
  while (!fits(high)) {
    if (high >= fillMost) return high;
    high *= 2;
  }
  let low = 0;
  for (let step = 0; step < 40; step++) {
    const middle = (low + high) / 2;
    if (fits(middle)) high = middle;
    else low = middle;
  }
  return high;
}

/** Of domains that each take the same copies the one with the smallest disks. */
function fullestOf({ domains, replicas }: Subject, disks: StoreDisks | undefined): string | undefined {
  if (disks === undefined || domains.domains.length > replicas) return undefined;
  const sizes = domains.domains.map(({ path, machines }) => ({
    path: domains.level === undefined ? (machines[0]?.[0]?.id ?? path) : path,
    bytes: machines.flat().reduce((sum, store) => sum + disks.bytesOf(store), 0),
  }));
  const [first, ...more] = sizes.sort((a, b) => a.bytes - b.bytes);
  return more.some(({ bytes }) => bytes > (first?.bytes ?? 0)) ? first?.path : undefined;
}
