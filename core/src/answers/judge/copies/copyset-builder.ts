/**
 * Builds the compact table of Regions that the class `Copysets` counts. A copyset is the set of stores that hold a
 * Region. Regions with the same stores and the same peer roles are of one kind, and the table has one entry for each
 * kind.
 */

import { NumberColumn } from '../../../input/cluster/column';
import { type DumpedPeerRole, peerRoles } from '../../../input/cluster/running';
import type { FewCopies } from '../../../model/description/counted-copies';
import type { RegionColumns } from '../../../model/description/regions';

/** The kinds of Regions in columnar form, because a dump with millions of Regions may have as many kinds. */
export interface CopysetColumns {
  /** The number of kinds. */
  readonly count: number;
  /** The number of Regions of each kind. */
  readonly regions: Uint32Array;
  /** The peers of kind k are at the indexes `starts[k]` up to `starts[k + 1]`. */
  readonly starts: Uint32Array;
  /** For each peer, the index of its store, or -1 if the store has left the cluster. */
  readonly stores: Int32Array;
  /** For each peer, the index of its role in `peerRoles`. */
  readonly roles: Uint8Array;
  /** The number of voters that each kind should have. */
  readonly wantedVoters: Uint8Array;
}

/** A peer's store and role are packed into one number, which is fast to compare. The role takes this many low bits. */
const roleBits = 3;

/** Collects Regions one at a time: call `addPeer` for each peer, and then `finishRegion`. */
export class CopysetBuilder {
  /** The packed peers of the current Region, sorted. */
  private readonly peers: number[] = [];
  /** The packed peers of all kinds. `starts` and `regions` are as in `CopysetColumns`. */
  private readonly packed = new NumberColumn(Uint32Array);
  private readonly starts = new NumberColumn(Uint32Array);
  private readonly regions = new NumberColumn(Uint32Array);
  /** A hash table of kind index + 1, keyed by the peers. 0 is an empty slot. The table is at most half full. */
  private slots = new Uint32Array(1024);

  constructor() {
    this.starts.push(0);
  }

  /**
   * Adds a peer to the current Region, and keeps the peers sorted. `store` is an index or -1; `role` indexes
   * `peerRoles`.
   */
  addPeer(store: number, role: number): void {
    const { peers } = this;
    const peer = ((store + 1) << roleBits) | role;
    let index = peers.length;
    for (
      let previous = peers[index - 1];
      previous !== undefined && previous > peer;
      previous = peers[index - 1]
    ) {
      peers[index--] = previous;
    }
    peers[index] = peer;
  }

  /** Counts the current Region under its kind, and starts the next Region. */
  finishRegion(): void {
    const { peers, slots, regions } = this;
    const slot = this.slotOf(slots, peers);
    const kindPlusOne = slots[slot] ?? 0;
    if (kindPlusOne > 0) regions.add(kindPlusOne - 1, 1);
    else {
      for (const peer of peers) this.packed.push(peer);
      this.starts.push(this.packed.length);
      regions.push(1);
      slots[slot] = regions.length;
      if (regions.length * 2 > slots.length) this.growTable();
    }
    peers.length = 0;
  }

  /** Returns the kinds as columns. A Region should have `replicas` voters, or its current number if that is larger. */
  columns(replicas: number): CopysetColumns {
    const packed = this.packed.array();
    const starts = this.starts.array();
    const roles = Uint8Array.from(packed, (peer) => peer & (2 ** roleBits - 1));
    const count = this.regions.length;
    const wantedVoters = new Uint8Array(count);
    for (let kind = 0; kind < count; kind++) {
      let voters = 0;
      for (let peerIndex = starts[kind] ?? 0; peerIndex < (starts[kind + 1] ?? 0); peerIndex++) {
        const role = peerRoles[roles[peerIndex] ?? 0];
        if (role !== 'learner' && role !== 'demoting') voters++;
      }
      wantedVoters[kind] = Math.max(replicas, voters);
    }
    const stores = Int32Array.from(packed, (peer) => (peer >>> roleBits) - 1);
    return { count, regions: this.regions.array(), starts, stores, roles, wantedVoters };
  }

  /** Doubles the hash table. */
  private growTable(): void {
    const wider = new Uint32Array(this.slots.length * 2);
    const peers: number[] = [];
    for (let kind = 0; kind < this.regions.length; kind++) {
      peers.length = 0;
      for (let peerIndex = this.starts.at(kind); peerIndex < this.starts.at(kind + 1); peerIndex++)
        peers.push(this.packed.at(peerIndex));
      wider[this.slotOf(wider, peers)] = kind + 1;
    }
    this.slots = wider;
  }

  /** Returns the slot that holds the kind with these peers, or the empty slot in which it belongs. */
  private slotOf(slots: Uint32Array, peers: readonly number[]): number {
    let hash = peers.length;
    for (const peer of peers) hash = Math.imul(hash ^ peer, 0x9e3779b1) ^ (hash >>> 15);
    const mask = slots.length - 1;
    let slot = (hash ^ (hash >>> 16)) & mask;
    for (
      let kindPlusOne = slots[slot] ?? 0;
      kindPlusOne > 0 && !this.kindHasPeers(kindPlusOne - 1, peers);
      kindPlusOne = slots[slot] ?? 0
    ) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private kindHasPeers(kind: number, peers: readonly number[]): boolean {
    const start = this.starts.at(kind);
    if (this.starts.at(kind + 1) - start !== peers.length) return false;
    return peers.every((peer, index) => this.packed.at(start + index) === peer);
  }
}

/** Groups a dump's Regions into kinds. Peers on TiFlash stores are left out. */
export function copysetsOf(
  { count, starts, stores, roles }: RegionColumns,
  tikvIndexById: ReadonlyMap<number, number>,
  tiflashIds: ReadonlySet<number>,
  replicas: number,
): CopysetColumns {
  const builder = new CopysetBuilder();
  for (let region = 0; region < count; region++) {
    for (let peer = starts[region] ?? 0; peer < (starts[region + 1] ?? 0); peer++) {
      const id = stores[peer] ?? 0;
      if (!tiflashIds.has(id)) builder.addPeer(tikvIndexById.get(id) ?? -1, roles[peer] ?? 0);
    }
    builder.finishRegion();
  }
  return builder.columns(replicas);
}

/** The number of Regions that stand for those of which a dump has only the counts. */
const countedRegions = 6000;

/** Groups the Regions into kinds by the counts of the stores. */
export function countedCopysetsOf(
  { storesAt }: FewCopies,
  tikvIndexById: ReadonlyMap<number, number>,
  replicas: number,
): CopysetColumns {
  const builder = new CopysetBuilder();
  for (let region = 0; region < countedRegions; region++) {
    for (const id of storesAt((region + 0.5) / countedRegions))
      builder.addPeer(tikvIndexById.get(id) ?? -1, peerRoleIndexes.voter);
    builder.finishRegion();
  }
  return builder.columns(replicas);
}

/** The index of each role in `peerRoles`, as stored in the columns. */
export const peerRoleIndexes = Object.fromEntries(peerRoles.map((role, index) => [role, index])) as Readonly<
  Record<DumpedPeerRole, number>
>;
