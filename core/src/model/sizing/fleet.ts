/** The TiKV stores of a cluster, those that are there and any other number of them, by failure domain. */
import type { Instance } from '../../input/cluster/cluster';
import type { Domains } from './domains';
import type { Failure } from './failure';
import type { Room } from './room';

/** Machines that are alike: how many, and what one has. */
export interface Machines {
  readonly count: number;
  readonly stores: number;
  readonly diskBytes: number;
}

/** Failure domains that are alike. */
export interface FleetDomains {
  readonly count: number;
  readonly machines: readonly Machines[];
}

export type Fleet = readonly FleetDomains[];

/** What a store gets that is not there yet. */
export interface NewStore {
  readonly diskBytes: number;
  /** Stores that share a machine. */
  readonly onMachine: number;
}

/** The stores of the topology. */
export function presentFleet({ domains }: Domains, bytesOf: (store: Instance) => number): Fleet {
  return alike(
    domains.map(({ machines }) => ({
      count: 1,
      machines: alikeMachines(
        machines.map((stores) => ({
          count: 1,
          stores: stores.length,
          diskBytes: stores.reduce((sum, store) => sum + bytesOf(store), 0),
        })),
      ),
    })),
  );
}

/** `stores` new ones, spread evenly over so many domains; without domains each machine is one. */
export function newFleet(stores: number, domains: number | undefined, each: NewStore): Fleet {
  if (domains === undefined) {
    return newMachines(stores, each).map(({ count, ...machine }) => ({
      count,
      machines: [{ count: 1, ...machine }],
    }));
  }
  const least = Math.floor(stores / domains);
  const more = stores % domains;
  return [
    { count: more, machines: newMachines(least + 1, each) },
    { count: domains - more, machines: newMachines(least, each) },
  ].filter(({ count, machines }) => count > 0 && machines.length > 0);
}

/** The present stores and `more`, first where there are the fewest. */
export function extended(present: Fleet, more: number, isByDomain: boolean, each: NewStore): Fleet {
  if (!isByDomain) return [...present, ...newFleet(more, undefined, each)];
  const domains = present.flatMap((domain) => Array.from({ length: domain.count }, () => domain));
  const counts = domains.map(storesOf);
  const added = filledUp(counts, more);
  return alike(
    domains.map(({ machines }, at) => ({
      count: 1,
      machines: [...machines, ...newMachines(added[at] ?? 0, each)],
    })),
  );
}

/** What each gets of `more`, so that the smallest grow first. */
function filledUp(counts: readonly number[], more: number): number[] {
  const order = counts.map((_, at) => at).sort((a, b) => (counts[a] ?? 0) - (counts[b] ?? 0));
  const added = counts.map(() => 0);
  let left = more;
  order.forEach((_, place) => {
    const next = order[place + 1];
    const wide = place + 1;
    const step = next === undefined ? left : ((counts[next] ?? 0) - (counts[order[place] ?? 0] ?? 0)) * wide;
    const given = Math.min(left, step);
    order.slice(0, wide).forEach((at, index) => {
      added[at] = (added[at] ?? 0) + Math.floor(given / wide) + (index < given % wide ? 1 : 0);
    });
    left -= given;
  });
  return added;
}

function newMachines(stores: number, { diskBytes, onMachine }: NewStore): Machines[] {
  const machine = (count: number, held: number) => ({ count, stores: held, diskBytes: held * diskBytes });
  return [machine(Math.floor(stores / onMachine), onMachine), machine(1, stores % onMachine)].filter(
    ({ count, stores: held }) => count > 0 && held > 0,
  );
}

/** What is left after any one failure: each kind of domain, machine or store may be the one. */
export function survivorsOf(fleet: Fleet, failure: Failure): Fleet[] {
  return fleet.flatMap((domain, at) => {
    const rest = [
      ...fleet.slice(0, at),
      { ...domain, count: domain.count - 1 },
      ...fleet.slice(at + 1),
    ].filter(({ count }) => count > 0);
    if (failure === 'domain') return [rest];
    return domain.machines.map((machine): Fleet => {
      const others = domain.machines.map((one) => (one === machine ? { ...one, count: one.count - 1 } : one));
      const left = [...others, ...(failure === 'store' ? [withoutStore(machine)] : [])].filter(
        ({ count, stores }) => count > 0 && stores > 0,
      );
      return left.length === 0 ? rest : [...rest, { count: 1, machines: left }];
    });
  });
}

function withoutStore({ stores, diskBytes }: Machines): Machines {
  return { count: 1, stores: stores - 1, diskBytes: (diskBytes * (stores - 1)) / stores };
}

/** The room for data where disks are filled up to `share`, each store keeping `ownBytes` for itself. */
export function roomOf(fleet: Fleet, share: number, ownBytes: number): Room {
  return fleet.map(({ count, machines }) => ({
    count,
    machines: machines.map(({ count: machinesAlike, stores, diskBytes }) => ({
      count: machinesAlike,
      bytes: Math.max(0, diskBytes * share - stores * ownBytes),
    })),
  }));
}

function storesOf({ machines }: FleetDomains): number {
  return machines.reduce((sum, { count, stores }) => sum + count * stores, 0);
}

function alikeMachines(machines: readonly Machines[]): Machines[] {
  return merged(machines, ({ stores, diskBytes }) => `${stores} ${diskBytes}`);
}

function alike(domains: readonly FleetDomains[]): Fleet {
  return merged(domains, ({ machines }) =>
    machines.map(({ count, stores, diskBytes }) => `${count} ${stores} ${diskBytes}`).join(),
  );
}

function merged<T extends { readonly count: number }>(all: readonly T[], keyOf: (one: T) => string): T[] {
  const found = new Map<string, T>();
  for (const one of all) {
    const key = keyOf(one);
    const known = found.get(key);
    found.set(key, known === undefined ? one : { ...known, count: known.count + one.count });
  }
  return [...found.values()];
}
