/**
 * Tracks "influence": the changes that running operators will still make on each store, which the next decision must
 * take into account. Source: tikv/pd pkg/schedule/operator/influence.go and step.go.
 */
import type { Operator } from '../model/operator';
import type { Region } from '../model/region';
import type { Step } from '../model/step';
import type { Balance } from '../score/tolerance';

export interface StoreInfluence {
  readonly leaderCount: number;
  readonly leaderSizeMib: number;
  readonly regionCount: number;
  readonly regionSizeMib: number;
  readonly witnessCount: number;
}

export const noInfluence: StoreInfluence = {
  leaderCount: 0,
  leaderSizeMib: 0,
  regionCount: 0,
  regionSizeMib: 0,
  witnessCount: 0,
};

/** The influence on each store. A store without an entry has none. */
export class Influence {
  private readonly stores: Map<number, StoreInfluence>;
  private changed = new Set<number>();

  constructor(stores: Iterable<readonly [number, StoreInfluence]> = []) {
    this.stores = new Map(stores);
  }

  of(storeId: number): StoreInfluence {
    return this.stores.get(storeId) ?? noInfluence;
  }

  /** Returns the influence on a store in the unit by which the resource is balanced. */
  on(storeId: number, { resource, policy }: Balance): number {
    const influence = this.of(storeId);
    if (resource === 'region') return influence.regionSizeMib;
    return policy === 'size' ? influence.leaderSizeMib : influence.leaderCount;
  }

  copy(): Influence {
    return new Influence(this.stores);
  }

  /** Adds the steps from index `from` on; earlier steps already show in the stores' figures. Returns the changed stores. */
  add(operator: Operator, region: Region, from = 0): ReadonlySet<number> {
    this.changed = new Set();
    for (const step of operator.steps.slice(from)) this.addStep(step, region);
    return this.changed;
  }

  private addStep(step: Step, region: Region): void {
    const sizeMib = region.approximateSizeMib;
    switch (step.type) {
      case 'TransferLeader':
        this.change(step.fromStore, { leaderCount: -1, leaderSizeMib: -sizeMib });
        this.change(step.toStore, { leaderCount: 1, leaderSizeMib: sizeMib });
        return;
      case 'AddPeer':
      case 'AddLearner':
        this.change(
          step.toStore,
          step.isWitness ? { regionCount: 1, witnessCount: 1 } : { regionCount: 1, regionSizeMib: sizeMib },
        );
        return;
      case 'RemovePeer': {
        const isWitness = region.peers.some((peer) => peer.storeId === step.fromStore && peer.isWitness);
        this.change(
          step.fromStore,
          isWitness ? { regionCount: -1, witnessCount: -1 } : { regionCount: -1, regionSizeMib: -sizeMib },
        );
        return;
      }
      case 'BecomeWitness':
        this.change(step.store, { witnessCount: 1, regionSizeMib: -sizeMib });
        return;
      case 'BecomeNonWitness':
        this.change(step.store, { witnessCount: -1, regionSizeMib: sizeMib });
        return;
      case 'BatchSwitchWitness':
        for (const store of step.toWitness) this.addStep({ type: 'BecomeWitness', store }, region);
        for (const store of step.toNonWitness) this.addStep({ type: 'BecomeNonWitness', store }, region);
        return;
      case 'SplitRegion':
        this.countPeers(region, 1);
        return;
      case 'MergeRegion':
        if (step.isPassive) this.countPeers(region, -1);
        return;
      case 'PromoteLearner':
      case 'DemoteVoter':
      case 'ChangePeerV2Enter':
      case 'ChangePeerV2Leave':
        return;
    }
  }

  private countPeers({ peers, leader }: Region, by: 1 | -1): void {
    for (const { storeId } of peers) {
      this.change(storeId, { regionCount: by, leaderCount: leader?.storeId === storeId ? by : 0 });
    }
  }

  private change(storeId: number, by: Partial<StoreInfluence>): void {
    const before = this.of(storeId);
    this.changed.add(storeId);
    this.stores.set(storeId, {
      leaderCount: before.leaderCount + (by.leaderCount ?? 0),
      leaderSizeMib: before.leaderSizeMib + (by.leaderSizeMib ?? 0),
      regionCount: before.regionCount + (by.regionCount ?? 0),
      regionSizeMib: before.regionSizeMib + (by.regionSizeMib ?? 0),
      witnessCount: before.witnessCount + (by.witnessCount ?? 0),
    });
  }
}
