/** How much data stores of unequal size hold when copies must stand apart. */

/** Room for data on machines that are alike. Bytes on one of them. */
export interface RoomOfMachines {
  readonly count: number;
  readonly bytes: number;
}

/** Failure domains that are alike, with the machines of one. */
export interface RoomOfDomains {
  readonly count: number;
  readonly machines: readonly RoomOfMachines[];
}

export type Room = readonly RoomOfDomains[];

/** How many copies of a Region there are, and how many of them one domain takes. */
export interface Spread {
  readonly copies: number;
  readonly inDomain: number;
}

/**
 * As PD spreads Regions while all is well: evenly over the domains, and never twice on a machine. With fewer machines
 * than replicas there are as many copies as machines.
 */
export function evenSpread(room: Room, replicas: number): Spread {
  const copies = Math.min(replicas, machinesOf(room));
  return { copies, inDomain: Math.ceil(copies / Math.max(1, domainsOf(room))) };
}

/**
 * As PD makes lost copies again: with `isolated` domains never two copies in one, so that some may stay missing; else
 * on any machine without a copy.
 */
export function rebuiltSpread(room: Room, replicas: number, isolated: boolean): Spread {
  if (isolated) return { copies: Math.min(replicas, domainsOf(room)), inDomain: 1 };
  const copies = Math.min(replicas, machinesOf(room));
  return { copies, inDomain: copies };
}

/** Whether all copies of `data` bytes find room: a machine takes each byte once, a domain as often as the spread says. */
export function hasRoomFor(room: Room, data: number, { copies, inDomain }: Spread): boolean {
  const placed = room.reduce((sum, { count, machines }) => {
    const inside = machines.reduce(
      (held, { count: alike, bytes }) => held + alike * Math.min(bytes, data),
      0,
    );
    return sum + count * Math.min(inside, inDomain * data);
  }, 0);
  // The rest of a division is no lack of room.
  return copies > 0 && placed >= copies * data * (1 - 1e-13);
}

/** The most data that finds room. Bytes of one copy. */
export function bytesThatFit(room: Room, replicas: number): number {
  const spread = evenSpread(room, replicas);
  if (spread.copies === 0) return 0;
  const total = room.reduce(
    (sum, { count, machines }) =>
      sum + count * machines.reduce((held, { count: alike, bytes }) => held + alike * bytes, 0),
    0,
  );
  let low = 0;
  let high = total / spread.copies;
  // Equal stores: everything is filled.
  if (hasRoomFor(room, high, spread)) return high;
  // What finds room only shrinks as the data grows, so halving finds the edge; 60 steps are below a byte.
  for (let step = 0; step < 60; step++) {
    const middle = (low + high) / 2;
    if (hasRoomFor(room, middle, spread)) low = middle;
    else high = middle;
  }
  return low;
}

function domainsOf(room: Room): number {
  return room.reduce((sum, { count }) => sum + count, 0);
}

function machinesOf(room: Room): number {
  return room.reduce(
    (sum, { count, machines }) => sum + count * machines.reduce((held, alike) => held + alike.count, 0),
    0,
  );
}
