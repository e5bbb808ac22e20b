/** Regions by where their peers are: those that stand alike are counted together. */
import { Column } from '../../../input/cluster/column';
import { type PeerRole, peerRoles } from '../../../input/cluster/running';
import type { RegionColumns } from '../../../model/description/regions';

/** Kinds of Regions as columns, since a dump of millions may have as many. */
export interface CopysetColumns {
  readonly count: number;
  /** How many Regions of each kind there are. */
  readonly regions: Uint32Array;
  /** Peers of kind k stand at `starts[k]` to `starts[k + 1]`. */
  readonly starts: Uint32Array;
  /** The index of each peer's store, -1 for one that is gone, and that of its role in `peerRoles`. */
  readonly stores: Int32Array;
  readonly roles: Uint8Array;
  /** Voters that each is to have. */
  readonly wanted: Uint8Array;
}

/** Peers are kept as one number each, so that they are sorted and compared at once. */
const roleBits = 3;

export class Gathered {
  /** The peers of the Region at hand, in order. */
  private readonly peers: number[] = [];
  private readonly packed = new Column(Uint32Array);
  private readonly starts = new Column(Uint32Array);
  private readonly regions = new Column(Uint32Array);
  /** The kinds by the hash of their peers, from 1; 0 is free. At least half of them are. */
  private slots = new Uint32Array(1024);

  constructor() {
    this.starts.push(0);
  }

  /** A peer of the Region that `add` closes. `store`: the index, or -1; `role`: that in `peerRoles`. */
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

  /** `replicas`: voters that every Region should have; one that has more wants them all. */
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

  /** Where the kind with these peers is, or would be put. */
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

/** `indexOf`: the index of a TiKV store by its id; `elsewhere`: the ids of TiFlash's. */
export function copysetsOf(
  { count, starts, stores, roles }: RegionColumns,
  indexOf: ReadonlyMap<number, number>,
  elsewhere: ReadonlySet<number>,
  replicas: number,
): CopysetColumns {
  const gathered = new Gathered();
  for (let region = 0; region < count; region++) {
    for (let peer = starts[region] ?? 0; peer < (starts[region + 1] ?? 0); peer++) {
      const id = stores[peer] ?? 0;
      if (!elsewhere.has(id)) gathered.addPeer(indexOf.get(id) ?? -1, roles[peer] ?? 0);
    }
    gathered.add();
  }
  return gathered.columns(replicas);
}

/** The index of a role in `peerRoles`, as columns have it. */
export const roleAt = Object.fromEntries(peerRoles.map((role, at) => [role, at])) as Readonly<
  Record<PeerRole, number>
>;
