/** Builds the compact table of Regions that `Copysets` counts. */

/** Groups Regions into kinds. Regions of one kind have the same stores and roles, so they are counted together. */
import { Column } from '../../../input/cluster/column';
import { type PeerRole, peerRoles } from '../../../input/cluster/running';
import type { RegionColumns } from '../../../model/description/regions';

/** The kinds of Regions in columnar form, because a dump with millions of Regions may have as many kinds. */
export interface CopysetColumns {
  readonly count: number;
  /** The number of Regions of each kind. */
  readonly regions: Uint32Array;
  /** The peers of kind k are at the indexes `starts[k]` up to `starts[k + 1]`. */
  readonly starts: Uint32Array;
  /** For each peer, the index of its store (-1 if the store is gone) and the index of its role in `peerRoles`. */
  readonly stores: Int32Array;
  readonly roles: Uint8Array;
  /** The number of voters that each kind should have. */
  readonly wanted: Uint8Array;
}

/** The number of low bits for a peer's role. Store and role are packed into one number, which sorts and compares fast. */
const roleBits = 3;

export class CopysetBuilder {
  /** The packed peers of the current Region, sorted. */
  private readonly peers: number[] = [];
  private readonly packed = new Column(Uint32Array);
  private readonly starts = new Column(Uint32Array);
  private readonly regions = new Column(Uint32Array);
  /** A hash table of kind index + 1, keyed by the peers. 0 is an empty slot. The table is at most half full. */
  private slots = new Uint32Array(1024);

  constructor() {
    this.starts.push(0);
  }

  /** Adds a peer to the current Region, which `add` finishes. `store` is an index or -1; `role` indexes `peerRoles`. */
  addPeer(store: number, role: number): void {
    const { peers } = this;
    const peer = ((store + 1) << roleBits) | role;
    let at = peers.length;
    for (let before = peers[at - 1]; before !== undefined && before > peer; before = peers[at - 1]) {
      peers[at--] = before;
    }
    peers[at] = peer;
  }

  add(): void {
    const { peers, slots, regions } = this;
    const slot = this.slotOf(slots, peers);
    const known = slots[slot] ?? 0;
    if (known > 0) regions.add(known - 1, 1);
    else {
      for (const peer of peers) this.packed.push(peer);
      this.starts.push(this.packed.length);
      regions.push(1);
      slots[slot] = regions.length;
      if (regions.length * 2 > slots.length) this.widen();
    }
    peers.length = 0;
  }

  /** Returns the kinds as columns. A Region should have `replicas` voters, or its current number if that is larger. */
  columns(replicas: number): CopysetColumns {
    const packed = this.packed.array();
    const starts = this.starts.array();
    const roles = Uint8Array.from(packed, (peer) => peer & (2 ** roleBits - 1));
    const count = this.regions.length;
    const wanted = new Uint8Array(count);
    for (let kind = 0; kind < count; kind++) {
      let voters = 0;
      for (let at = starts[kind] ?? 0; at < (starts[kind + 1] ?? 0); at++) {
        const role = peerRoles[roles[at] ?? 0];
        if (role !== 'learner' && role !== 'demoting') voters++;
      }
      wanted[kind] = Math.max(replicas, voters);
    }
    const stores = Int32Array.from(packed, (peer) => (peer >>> roleBits) - 1);
    return { count, regions: this.regions.array(), starts, stores, roles, wanted };
  }

  private widen(): void {
    const wider = new Uint32Array(this.slots.length * 2);
    const peers: number[] = [];
    for (let kind = 0; kind < this.regions.length; kind++) {
      peers.length = 0;
      for (let at = this.starts.at(kind); at < this.starts.at(kind + 1); at++) peers.push(this.packed.at(at));
      wider[this.slotOf(wider, peers)] = kind + 1;
    }
    this.slots = wider;
  }

  /** Returns the slot that holds the kind with these peers, or the empty slot in which it belongs. */
  private slotOf(slots: Uint32Array, peers: readonly number[]): number {
    let hash = peers.length;
    for (const peer of peers) hash = Math.imul(hash ^ peer, 0x9e3779b1) ^ (hash >>> 15);
    const last = slots.length - 1;
    let slot = (hash ^ (hash >>> 16)) & last;
    for (let kind = slots[slot] ?? 0; kind > 0 && !this.has(kind - 1, peers); kind = slots[slot] ?? 0) {
      slot = (slot + 1) & last;
    }
    return slot;
  }

  private has(kind: number, peers: readonly number[]): boolean {
    const start = this.starts.at(kind);
    if (this.starts.at(kind + 1) - start !== peers.length) return false;
    return peers.every((peer, at) => this.packed.at(start + at) === peer);
  }
}

/** Groups a dump's Regions into kinds. `indexOf` maps a TiKV store's id to its index. `elsewhere` has TiFlash's ids. */
export function copysetsOf(
  { count, starts, stores, roles }: RegionColumns,
  indexOf: ReadonlyMap<number, number>,
  elsewhere: ReadonlySet<number>,
  replicas: number,
): CopysetColumns {
  const gathered = new CopysetBuilder();
  for (let region = 0; region < count; region++) {
    for (let peer = starts[region] ?? 0; peer < (starts[region + 1] ?? 0); peer++) {
      const id = stores[peer] ?? 0;
      if (!elsewhere.has(id)) gathered.addPeer(indexOf.get(id) ?? -1, roles[peer] ?? 0);
    }
    gathered.add();
  }
  return gathered.columns(replicas);
}

/** The index of each role in `peerRoles`, as stored in the columns. */
export const roleAt = Object.fromEntries(peerRoles.map((role, at) => [role, at])) as Readonly<
  Record<PeerRole, number>
>;
