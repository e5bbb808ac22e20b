/**
 * Repairs a Region when placement rules are disabled. The goal is `max-replicas` copies on stores that are up, as far
 * apart as the location labels allow. Source: tikv/pd pkg/schedule/checker/replica_checker.go.
 */
import type { Choose } from '../choice';
import { type ClusterView, regionStores } from '../model/cluster-view';
import type { PriorityLevel } from '../model/operator';
import { isLearner, type Peer, peerById, type Region } from '../model/region';
import { createAddPeer, createMovePeer, createRemovePeer, type OperatorRequest } from '../operator/build';
import { downTimeMs, isUp } from '../store/state';
import {
  attemptOf,
  type CheckerResult,
  isOperator,
  type RepairAttempt,
  traceFailure,
  type WaitReason,
} from './check-result';
import {
  type StoreSelection,
  type Strategy,
  selectStoreToAdd,
  selectStoreToFix,
  selectStoreToImprove,
  selectStoreToRemove,
} from './strategy';

const checkerName = 'replica-checker';

/** Tries five repairs in order, and returns the first operator. */
export function checkReplicas(view: ClusterView, region: Region, choose: Choose): CheckerResult {
  const check = new ReplicaCheck(view, region, choose);
  return check.run();
}

/** Why a peer must leave its store. `offline` is PD's term for a store that is being removed. */
type RepairCause = 'down' | 'offline';

class ReplicaCheck {
  private waiting: WaitReason | undefined;

  constructor(
    private readonly view: ClusterView,
    private readonly region: Region,
    private readonly choose: Choose,
  ) {}

  run(): CheckerResult {
    const { schedule } = this.view.config;
    const repairs: readonly (readonly [boolean, string, PriorityLevel, () => RepairAttempt])[] = [
      [schedule.enableRemoveDownReplica, 'down', 'high', () => this.fixDown()],
      [schedule.enableReplaceOfflineReplica, 'offline', 'high', () => this.fixOffline()],
      [schedule.enableMakeUpReplica, 'make-up', 'high', () => this.addMissingPeer()],
      [schedule.enableRemoveExtraReplica, 'extra', 'medium', () => this.removeExtra()],
      [schedule.enableLocationReplacement, 'location', 'medium', () => this.improveLocation()],
    ];
    for (const [isEnabled, repairName, priority, tryRepair] of repairs) {
      if (!isEnabled) continue;
      const attemptResult = tryRepair();
      if (isOperator(attemptResult))
        return { operator: { ...attemptResult, priority }, ...this.waitingResult() };
      traceFailure(this.view.trace, `${checkerName}/${repairName}`, attemptResult);
    }
    return this.waitingResult();
  }

  private waitingResult(): CheckerResult {
    return this.waiting === undefined ? {} : { waiting: this.waiting };
  }

  /**
   * Replaces a down peer once its store has sent no heartbeat for `max-store-down-time`. The Region's leader also
   * reports how long the peer has been down, but that is ignored.
   */
  private fixDown(): RepairAttempt {
    for (const { peerId } of this.region.downPeers) {
      const peer = peerById(this.region, peerId);
      if (peer === undefined) continue;
      const store = this.view.store(peer.storeId);
      if (store === undefined) return undefined;
      if (downTimeMs(store, this.view.nowMs) < this.view.config.schedule.maxStoreDownMs) continue;
      return this.removeOrReplacePeer(store.id, 'down');
    }
    return undefined;
  }

  /**
   * Replaces a peer on a store that is being removed. Does nothing if the Region has a learner, which means a repair
   * is in progress.
   */
  private fixOffline(): RepairAttempt {
    if (this.region.peers.some(isLearner)) return undefined;
    for (const { storeId } of this.region.peers) {
      const store = this.view.store(storeId);
      if (store === undefined) return undefined;
      if (!isUp(store)) return this.removeOrReplacePeer(storeId, 'offline');
    }
    return undefined;
  }

  private removeOrReplacePeer(storeId: number, cause: RepairCause): RepairAttempt {
    if (this.hasExtraVoter()) {
      const request = this.request(`remove-extra-${cause}-replica`);
      return attemptOf(createRemovePeer(request, storeId));
    }
    const target = selectStoreToFix(this.strategy(cause), regionStores(this.view, this.region), storeId);
    return this.buildForTarget(target, (id) =>
      attemptOf(createMovePeer(this.request(`replace-${cause}-replica`), storeId, newVoter(id))),
    );
  }

  private addMissingPeer(): RepairAttempt {
    if (this.region.peers.length >= this.view.config.replication.maxReplicas) return undefined;
    const target = selectStoreToAdd(this.strategy('make-up'), regionStores(this.view, this.region));
    return this.buildForTarget(target, (id) =>
      attemptOf(createAddPeer(this.request('make-up-replica'), newVoter(id))),
    );
  }

  private removeExtra(): RepairAttempt {
    if (!this.hasExtraVoter()) return undefined;
    const stores = regionStores(this.view, this.region);
    const oldStoreId = selectStoreToRemove(this.strategy('extra'), stores, 'any');
    if (oldStoreId === undefined) {
      this.waiting = 'temporary';
      return undefined;
    }
    return attemptOf(createRemovePeer(this.request('remove-extra-replica'), oldStoreId));
  }

  private improveLocation(): RepairAttempt {
    const strategy = this.strategy('location');
    const stores = regionStores(this.view, this.region);
    const oldStoreId = selectStoreToRemove(strategy, stores, 'any');
    if (oldStoreId === undefined) return undefined;
    const target = selectStoreToImprove(strategy, stores, oldStoreId);
    if (target.kind !== 'store') return undefined;
    const request = this.request('move-to-better-location');
    return attemptOf(createMovePeer(request, oldStoreId, newVoter(target.id)));
  }

  /**
   * Builds the operator if a store was selected. If the best stores are temporarily blocked, records that the Region
   * waits.
   */
  private buildForTarget(
    target: StoreSelection,
    buildOperator: (id: number) => RepairAttempt,
  ): RepairAttempt {
    if (target.kind === 'store') return buildOperator(target.id);
    if (target.kind === 'blocked') this.waiting = 'temporary';
    return undefined;
  }

  private hasExtraVoter(): boolean {
    const voters = this.region.peers.filter((peer) => !isLearner(peer));
    return voters.length > this.view.config.replication.maxReplicas;
  }

  private request(description: string): OperatorRequest {
    return { view: this.view, region: this.region, description, kinds: ['replica'] };
  }

  /** Returns the inputs for selecting a store. */
  private strategy(repairName: string): Strategy {
    return {
      view: this.view,
      region: this.region,
      scope: `${checkerName}/${repairName}`,
      choose: this.choose,
      wanted: this.view.config.replication,
      fastFailover: false,
    };
  }
}

/** Returns a planned voter. Its id is 0 until PD assigns one. */
function newVoter(storeId: number): Peer {
  return { id: 0, storeId, role: 'voter', isWitness: false };
}
