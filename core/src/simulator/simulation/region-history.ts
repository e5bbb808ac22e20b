/** Records what happens to each simulated Region, so that some can be shown as examples. It only reads the simulation. */

import type { ClusterView } from '../../engines/placement/model/cluster-view';
import { isLearner, type Region } from '../../engines/placement/model/region';
import { type Fate, fates } from '../../model/results/simulation/course';
import type { Election } from '../pd/outage';
import type { World } from '../pd/world';
import type { Pd } from './pd';

/** A new leader or new voters of a Region. */
export interface RegionChange {
  /** When the simulator applied the change. */
  readonly atMs: number;
  /** The number of `RegionHistory.failures` that precede it. */
  readonly afterFailures: number;
  readonly region: Region;
  /** True if the change follows at once from the last of those failures. */
  readonly isElection?: true;
  /** Present if an operator made the change. `view` is what PD knew, and is kept only for the checkers' operators. */
  readonly operator?: { readonly endsMs: number; readonly view: ClusterView | undefined };
}

export interface RegionRecord {
  readonly start: Region;
  /** True if the Region joined the sample after the first event. */
  readonly isLate: boolean;
  readonly changes: RegionChange[];
  fate: Fate;
  /** The Region's share of all Regions when it met its fate. */
  share: number;
}

/** The ids of the stores that are down from `tMs` on, and of those among them whose disks are gone. */
export interface FailedStores {
  readonly tMs: number;
  readonly down: ReadonlySet<number>;
  readonly gone: ReadonlySet<number>;
}

/** Returns the ids of the stores of a Region's voters. */
export function voterStores({ peers }: Region): number[] {
  return peers.filter((peer) => !isLearner(peer)).map(({ storeId }) => storeId);
}

function haveSameVoters(one: Region, other: Region): boolean {
  if (one.peers === other.peers) return true;
  const [ids, otherIds] = [voterStores(one), voterStores(other)];
  return ids.length === otherIds.length && ids.every((id, index) => id === otherIds[index]);
}

/** Returns true if a Region with this fate has no quorum at some time. */
export function losesQuorum(fate: Fate): boolean {
  return fate === 'lost-all' || fate === 'lost-majority';
}

export class RegionHistory {
  /** The record of the Region with id `n` is at index `n - 1`. */
  readonly records: RegionRecord[] = [];
  readonly failures: FailedStores[] = [];
  readonly downAtStart: ReadonlySet<number>;
  private readonly world: World;
  private readonly lastSeen: Region[] = [];
  private peakNoQuorum = 0;

  constructor({ world, listeners }: Pd) {
    this.world = world;
    this.downAtStart = new Set(this.downIds());
    this.noteChanges();
    listeners.add((before, { after, toMs }, isRepair) => {
      this.note(before);
      this.note(after, { operator: { endsMs: toMs, view: isRepair ? world.now : undefined } });
    });
  }

  /** Records the changes that no operator made, such as new leaders. Call it before the time advances. */
  noteChanges(): void {
    for (const region of this.world.regions) this.note(region);
  }

  /** Starts the records of the changed Regions anew, because they were only corrections of the sample. */
  noteCorrections(): void {
    for (const region of this.world.regions) if (region !== this.lastSeen[region.id - 1]) this.begin(region);
  }

  /** Records the stores that are down now, and each Region's fate. `noQuorum` is the share without a quorum. */
  noteElections(
    elections: readonly Election[],
    isGone: (storeId: number) => boolean,
    noQuorum: number,
  ): void {
    const { world, records } = this;
    const down = this.downIds();
    this.failures.push({ tMs: world.nowMs, down: new Set(down), gone: new Set(down.filter(isGone)) });
    for (const region of world.regions) this.note(region, { isElection: true });
    const elected = new Set(elections.map(({ before }) => before.id));
    const worsened = new Set<RegionRecord>();
    for (const region of world.regions) {
      const [record, fate] = [records[region.id - 1], this.fateOf(region, elected.has(region.id))];
      if (record === undefined || fates.indexOf(fate) >= fates.indexOf(record.fate)) continue;
      record.fate = fate;
      worsened.add(record);
    }
    // Each outage weights the sample anew. A Region without a quorum keeps its weight of the largest outage.
    const isPeak = noQuorum > this.peakNoQuorum;
    this.peakNoQuorum = Math.max(this.peakNoQuorum, noQuorum);
    if (!isPeak && worsened.size === 0) return;
    for (const record of records)
      if (isPeak || worsened.has(record) || !losesQuorum(record.fate))
        record.share = this.shareOf(record.start);
  }

  private fateOf(region: Region, hasNewLeader: boolean): Fate {
    const { world } = this;
    if (region.leader === null)
      return voterStores(region).some((id) => world.isUp(id)) ? 'lost-majority' : 'lost-all';
    if (hasNewLeader) return 'lost-leader';
    return region.peers.every((peer) => isLearner(peer) || world.isUp(peer.storeId))
      ? 'unaffected'
      : 'lost-follower';
  }

  private note(region: Region, cause?: Pick<RegionChange, 'operator' | 'isElection'>): void {
    const [before, record] = [this.lastSeen[region.id - 1], this.records[region.id - 1]];
    if (before === region) return;
    if (before === undefined || record === undefined) {
      this.begin(region);
      return;
    }
    this.lastSeen[region.id - 1] = region;
    if (before.leader?.storeId === region.leader?.storeId && haveSameVoters(before, region)) return;
    record.changes.push({ atMs: this.world.nowMs, afterFailures: this.failures.length, region, ...cause });
  }

  private begin(start: Region): void {
    const isLate = this.failures.length > 0;
    const share = isLate ? 0 : this.shareOf(start);
    this.lastSeen[start.id - 1] = start;
    this.records[start.id - 1] = { start, isLate, changes: [], fate: 'unaffected', share };
  }

  private shareOf({ id }: Region): number {
    return this.world.weightOf(id) / (this.world.totalWeight || 1);
  }

  private downIds(): number[] {
    return this.world.now.stores.flatMap(({ id }) => (this.world.isUp(id) ? [] : id));
  }
}
