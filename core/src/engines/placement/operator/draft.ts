/**
 * Applies an *intent*, the changes that a caller wants to make to a Region. The result is a *draft* of an operator: it
 * has the Region's final peers and leader, but no steps yet. Source: tikv/pd pkg/schedule/operator/builder.go,
 * NewBuilder and the calls that record changes.
 */

import type { ClusterView } from '../model/cluster-view';
import { isInJointState, isLearner, type Peer, type Region, unhealthyStores } from '../model/region';
import type { PdRule, RuleRole } from '../model/rule';
import type { BuildErrorCode } from '../trace';
import type { BuildError } from './build-result';
import type { IntendedChange, Intent } from './intent';

/** Peers by store id. A Region has at most one peer on a store. */
export type PeersByStore = ReadonlyMap<number, Peer>;

export interface OperatorDraft {
  /** The peers before the operator. */
  readonly origin: PeersByStore;
  /** The store id of the leader before the operator. */
  readonly originLeader: number;
  /** The peers after the operator. */
  readonly target: PeersByStore;
  /** The store id of the leader after the operator, or 0 if the intent leaves the choice open. */
  readonly targetLeader: number;
  /** The ids of all acceptable leader stores, ascending, if TiKV may choose among several. */
  readonly targetLeaders: readonly number[];
  /** The role that the peer on each store should have in the end, by store id. */
  readonly expectedRoles: ReadonlyMap<number, RuleRole>;
  /** The rules that decide which peers may lead. Empty if rules are ignored or off. */
  readonly rules: readonly PdRule[];
}

type DraftResult =
  { readonly ok: true; readonly draft: OperatorDraft } | { readonly ok: false; readonly error: BuildError };

export function buildFailure(
  code: BuildErrorCode,
  storeId?: number,
): { readonly ok: false; readonly error: BuildError } {
  return { ok: false, error: { code, ...(storeId === undefined ? {} : { storeId }) } };
}

export function peersByStore(peers: Iterable<Peer>): Map<number, Peer> {
  const peersByStoreId = new Map<number, Peer>();
  for (const peer of peers) peersByStoreId.set(peer.storeId, peer);
  return peersByStoreId;
}

/** Applies the changes of an intent in order. Returns the draft, or the error of the first invalid change. */
export function draftOf(view: ClusterView, region: Region, intent: Intent): DraftResult {
  const origin = peersByStore(region.peers);
  const precheck = precheckRegion(view, region, intent, origin);
  if (!precheck.ok) return precheck;
  const editor = new DraftEditor(origin, unhealthyStores(region));
  for (const change of intent.changes) {
    const error = editor.applyChange(change);
    if (error !== undefined) return { ok: false, error };
  }
  const error = editor.applyExpectedRoles(intent.expectedRoles);
  if (error !== undefined) return { ok: false, error };
  return {
    ok: true,
    draft: {
      origin,
      originLeader: region.leader?.storeId ?? 0,
      target: editor.target,
      targetLeader: editor.leader,
      targetLeaders: editor.leaders,
      expectedRoles: intent.expectedRoles ?? new Map(),
      rules: precheck.rules,
    },
  };
}

type Precheck = { readonly ok: true; readonly rules: readonly PdRule[] } | ReturnType<typeof buildFailure>;

/** Checks that an operator can be built for the Region at all, and returns the placement rules that it must respect. */
function precheckRegion(view: ClusterView, region: Region, intent: Intent, origin: PeersByStore): Precheck {
  if (region.peers.some(({ storeId }) => storeId === 0)) return buildFailure('peer-without-store');
  if (region.leader === null || !origin.has(region.leader.storeId)) return buildFailure('no-leader');
  const usesRules = intent.ignoresRules !== true && view.config.replication.enablePlacementRules;
  const rules = usesRules ? view.rules.rulesFor(region.startKey, region.endKey) : [];
  if (usesRules && rules.length === 0) return buildFailure('no-rule');
  if (intent.allowsJointState !== true && isInJointState(region)) return buildFailure('in-joint-state');
  return { ok: true, rules };
}

/**
 * The target peers and leader while changes are being applied. `leader` and `leaders` become the draft's
 * `targetLeader` and `targetLeaders`.
 */
class DraftEditor {
  target: Map<number, Peer>;
  leader = 0;
  leaders: readonly number[] = [];

  constructor(
    origin: PeersByStore,
    private readonly unhealthyStoreIds: ReadonlySet<number>,
  ) {
    this.target = new Map(origin);
  }

  /** Applies a change, or returns the reason why it is invalid. */
  applyChange(change: IntendedChange): BuildError | undefined {
    switch (change.do) {
      case 'addPeer':
        return this.add(change.peer);
      case 'removePeer':
        return this.remove(change.storeId);
      case 'promoteLearner':
        return this.alter(change.storeId, { role: 'voter' }, (peer) => {
          if (!isLearner(peer)) return 'not-learner';
          return this.unhealthyStoreIds.has(peer.storeId) ? 'unhealthy' : undefined;
        });
      case 'demoteVoter':
        return this.alter(change.storeId, { role: 'learner' }, (peer) =>
          isLearner(peer) ? 'is-learner' : undefined,
        );
      case 'becomeWitness':
        return this.alter(change.storeId, { isWitness: true }, ({ isWitness }) =>
          isWitness ? 'is-witness' : undefined,
        );
      case 'becomeNonWitness':
        return this.alter(change.storeId, { isWitness: false }, ({ isWitness }) =>
          isWitness ? undefined : 'not-witness',
        );
      case 'setPeers':
        return this.setPeers(change.peers);
      case 'setLeader':
        return this.setLeader(change.storeId);
      case 'setLeaders':
        this.leaders = [...change.storeIds].sort((a, b) => a - b).filter((id) => this.canLead(id));
        return undefined;
    }
  }

  /**
   * Applies the expected roles. The store with the role `leader` becomes the target leader. Without such a store, the
   * target leader is cleared if its expected role is `follower` or `learner`.
   */
  applyExpectedRoles(roles: ReadonlyMap<number, RuleRole> | undefined): BuildError | undefined {
    if (roles === undefined) return undefined;
    const leaders = [...roles].filter(([, role]) => role === 'leader').map(([storeId]) => storeId);
    if (leaders.length > 1) return { code: 'several-leaders' };
    if (leaders.length === 0 && ![...roles.values()].includes('voter')) return { code: 'no-voter' };
    const [leader] = leaders;
    const roleOfTargetLeader = roles.get(this.leader);
    if (leader !== undefined) this.leader = leader;
    else if (roleOfTargetLeader === 'follower' || roleOfTargetLeader === 'learner') this.leader = 0;
    return undefined;
  }

  private add(peer: Peer): BuildError | undefined {
    if (peer.storeId === 0) return { code: 'peer-without-store' };
    if (hasJointRole(peer)) return { code: 'in-joint-state', storeId: peer.storeId };
    if (this.target.has(peer.storeId)) return { code: 'has-peer', storeId: peer.storeId };
    this.target.set(peer.storeId, peer);
    return undefined;
  }

  private remove(storeId: number): BuildError | undefined {
    if (!this.target.has(storeId)) return { code: 'no-peer', storeId };
    if (this.leader === storeId) return { code: 'is-target-leader', storeId };
    this.target.delete(storeId);
    return undefined;
  }

  /** Changes fields of the peer on a store, unless `refusalOf` returns an error code for that peer. */
  private alter(
    storeId: number,
    changedFields: Partial<Peer>,
    refusalOf: (peer: Peer) => BuildErrorCode | undefined,
  ): BuildError | undefined {
    const peer = this.target.get(storeId);
    if (peer === undefined) return { code: 'no-peer', storeId };
    const code = refusalOf(peer);
    if (code !== undefined) return { code, storeId };
    this.target.set(storeId, { ...peer, ...changedFields });
    return undefined;
  }

  private setPeers(peers: readonly Peer[]): BuildError | undefined {
    if (peers.some((peer) => peer.storeId === 0 || hasJointRole(peer))) return { code: 'mismatched-peers' };
    this.target = peersByStore(peers);
    if (!this.target.has(this.leader)) this.leader = 0;
    return undefined;
  }

  private setLeader(storeId: number): BuildError | undefined {
    const peer = this.target.get(storeId);
    if (peer === undefined) return { code: 'no-peer', storeId };
    if (isLearner(peer)) return { code: 'is-learner', storeId };
    if (this.unhealthyStoreIds.has(storeId)) return { code: 'unhealthy', storeId };
    this.leader = storeId;
    return undefined;
  }

  private canLead(storeId: number): boolean {
    const peer = this.target.get(storeId);
    return peer !== undefined && !isLearner(peer) && !this.unhealthyStoreIds.has(storeId);
  }
}

function hasJointRole({ role }: Peer): boolean {
  return role === 'incomingVoter' || role === 'demotingVoter';
}
