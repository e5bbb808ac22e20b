/**
 * Tracks "influence": the changes that running operators will still make on each store, which the next decision must
 * take into account. Source: tikv/pd pkg/schedule/operator/influence.go and step.go.
 */
import type { Operator } from '../model/operator';
import type { Region } from '../model/region';
import type { OperatorStep } from '../model/step';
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
  private changedStoreIds = new Set<number>();

  constructor(stores: Iterable<readonly [number, StoreInfluence]> = []) {
    this.stores = new Map(stores);
  }

  of(storeId: number): StoreInfluence {
    return this.stores.get(storeId) ?? noInfluence;
  }

  /**
   * Returns the influence on a store in the unit that a scheduler balances: the size of Regions, or the size or
   * number of leaders.
   */
  amountOn(storeId: number, { resource, policy }: Balance): number {
    const influence = this.of(storeId);
    if (resource === 'region') return influence.regionSizeMib;
    return policy === 'size' ? influence.leaderSizeMib : influence.leaderCount;
  }

  copy(): Influence {
    return new Influence(this.stores);
  }

  /**
   * Adds the influence of the steps from index `firstStep` on. Earlier steps have finished, and already show in the
   * stores' statistics. Returns the ids of the changed stores.
   */
  add(operator: Operator, region: Region, firstStep = 0): ReadonlySet<number> {
    this.changedStoreIds = new Set();
    for (const step of operator.steps.slice(firstStep)) this.addStep(step, region);
    return this.changedStoreIds;
  }

  private addStep(step: OperatorStep, region: Region): void {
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
        this.changePeerCounts(region, 1);
        return;
      case 'MergeRegion':
        // A merge has one operator for the source Region and a passive one for the target Region. Only the passive
        // operator counts the Region that disappears.
        if (step.isPassive) this.changePeerCounts(region, -1);
        return;
      case 'PromoteLearner':
      case 'DemoteVoter':
      case 'ChangePeerV2Enter':
      case 'ChangePeerV2Leave':
        return;
    }
  }

  private changePeerCounts({ peers, leader }: Region, delta: 1 | -1): void {
    for (const { storeId } of peers) {
      this.change(storeId, { regionCount: delta, leaderCount: leader?.storeId === storeId ? delta : 0 });
    }
  }

  private change(storeId: number, delta: Partial<StoreInfluence>): void {
    const before = this.of(storeId);
    this.changedStoreIds.add(storeId);
    this.stores.set(storeId, {
      leaderCount: before.leaderCount + (delta.leaderCount ?? 0),
      leaderSizeMib: before.leaderSizeMib + (delta.leaderSizeMib ?? 0),
      regionCount: before.regionCount + (delta.regionCount ?? 0),
      regionSizeMib: before.regionSizeMib + (delta.regionSizeMib ?? 0),
      witnessCount: before.witnessCount + (delta.witnessCount ?? 0),
    });
  }
}
