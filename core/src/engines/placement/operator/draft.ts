/**
 * Computes the "draft" of an operator: the Region's peers and leader after all changes of an intent, before the steps
 * are planned. Source: tikv/pd pkg/schedule/operator/builder.go, NewBuilder and the calls that record changes.
 */

import type { ClusterView } from '../model/cluster-view';
import { isInJointState, isLearner, type Peer, type Region, unhealthyStores } from '../model/region';
import type { Rule, RuleRole } from '../model/rule';
import type { BuildErrorCode } from '../trace';
import type { BuildError } from './build-result';
import type { Change, Intent } from './intent';

/** Peers by store id. A Region has at most one peer on a store. */
export type Peers = ReadonlyMap<number, Peer>;

export interface Draft {
  readonly origin: Peers;
  readonly originLeader: number;
  readonly target: Peers;
  /** The store of the target leader, or 0 to let the builder choose. */
  readonly targetLeader: number;
  /** All acceptable leader stores, ascending, if TiKV may choose. */
  readonly targetLeaders: readonly number[];
  readonly expectedRoles: ReadonlyMap<number, RuleRole>;
  /** The rules that decide which peers may lead. Empty if rules are ignored or off. */
  readonly rules: readonly Rule[];
}

type Drafted =
  | { readonly ok: true; readonly draft: Draft }
  | { readonly ok: false; readonly error: BuildError };

export function refused(
  code: BuildErrorCode,
  storeId?: number,
): { readonly ok: false; readonly error: BuildError } {
  return { ok: false, error: { code, ...(storeId === undefined ? {} : { storeId }) } };
}

export function byStore(peers: Iterable<Peer>): Map<number, Peer> {
  const stores = new Map<number, Peer>();
  for (const peer of peers) stores.set(peer.storeId, peer);
  return stores;
}

/** Applies the changes of an intent in order. Returns the draft, or the error of the first invalid change. */
export function draftOf(view: ClusterView, region: Region, intent: Intent): Drafted {
  const origin = byStore(region.peers);
  const start = startOf(view, region, intent, origin);
  if (!start.ok) return start;
  const edit = new Edit(origin, unhealthyStores(region));
  for (const change of intent.changes) {
    const error = edit.take(change);
    if (error !== undefined) return { ok: false, error };
  }
  const error = edit.expect(intent.expectedRoles);
  if (error !== undefined) return { ok: false, error };
  return {
    ok: true,
    draft: {
      origin,
      originLeader: region.leader?.storeId ?? 0,
      target: edit.target,
      targetLeader: edit.leader,
      targetLeaders: edit.leaders,
      expectedRoles: intent.expectedRoles ?? new Map(),
      rules: start.rules,
    },
  };
}

type Start = { readonly ok: true; readonly rules: readonly Rule[] } | ReturnType<typeof refused>;

function startOf(view: ClusterView, region: Region, intent: Intent, origin: Peers): Start {
  if (region.peers.some(({ storeId }) => storeId === 0)) return refused('peer-without-store');
  if (region.leader === null || !origin.has(region.leader.storeId)) return refused('no-leader');
  const asksRules = intent.ignoresRules !== true && view.config.replication.enablePlacementRules;
  const rules = asksRules ? view.rules.rulesFor(region.startKey, region.endKey) : [];
  if (asksRules && rules.length === 0) return refused('no-rule');
  if (intent.allowsJointState !== true && isInJointState(region)) return refused('in-joint-state');
  return { ok: true, rules };
}

/** The target peers and leader while changes are being applied. */
class Edit {
  target: Map<number, Peer>;
  leader = 0;
  leaders: readonly number[] = [];

  constructor(
    origin: Peers,
    private readonly unhealthy: ReadonlySet<number>,
  ) {
    this.target = new Map(origin);
  }

  /** Applies a change, or returns the reason why it is invalid. */
  take(change: Change): BuildError | undefined {
    switch (change.do) {
      case 'addPeer':
        return this.add(change.peer);
      case 'removePeer':
        return this.remove(change.storeId);
      case 'promoteLearner':
        return this.alter(change.storeId, { role: 'voter' }, (peer) => {
          if (!isLearner(peer)) return 'not-learner';
          return this.unhealthy.has(peer.storeId) ? 'unhealthy' : undefined;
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

  /** Applies the expected roles: an expected leader becomes the target leader, and a follower or learner stops being it. */
  expect(roles: ReadonlyMap<number, RuleRole> | undefined): BuildError | undefined {
    if (roles === undefined) return undefined;
    const leaders = [...roles].filter(([, role]) => role === 'leader').map(([store]) => store);
    if (leaders.length > 1) return { code: 'several-leaders' };
    if (leaders.length === 0 && ![...roles.values()].includes('voter')) return { code: 'no-voter' };
    const [leader] = leaders;
    const role = roles.get(this.leader);
    if (leader !== undefined) this.leader = leader;
    else if (role === 'follower' || role === 'learner') this.leader = 0;
    return undefined;
  }

  private add(peer: Peer): BuildError | undefined {
    if (peer.storeId === 0) return { code: 'peer-without-store' };
    if (isTransitional(peer)) return { code: 'in-joint-state', storeId: peer.storeId };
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

  private alter(
    storeId: number,
    into: Partial<Peer>,
    refusal: (peer: Peer) => BuildErrorCode | undefined,
  ): BuildError | undefined {
    const peer = this.target.get(storeId);
    if (peer === undefined) return { code: 'no-peer', storeId };
    const code = refusal(peer);
    if (code !== undefined) return { code, storeId };
    this.target.set(storeId, { ...peer, ...into });
    return undefined;
  }

  private setPeers(peers: readonly Peer[]): BuildError | undefined {
    if (peers.some((peer) => peer.storeId === 0 || isTransitional(peer))) return { code: 'mismatched-peers' };
    this.target = byStore(peers);
    if (!this.target.has(this.leader)) this.leader = 0;
    return undefined;
  }

  private setLeader(storeId: number): BuildError | undefined {
    const peer = this.target.get(storeId);
    if (peer === undefined) return { code: 'no-peer', storeId };
    if (isLearner(peer)) return { code: 'is-learner', storeId };
    if (this.unhealthy.has(storeId)) return { code: 'unhealthy', storeId };
    this.leader = storeId;
    return undefined;
  }

  private canLead(storeId: number): boolean {
    const peer = this.target.get(storeId);
    return peer !== undefined && !isLearner(peer) && !this.unhealthy.has(storeId);
  }
}

function isTransitional({ role }: Peer): boolean {
  return role === 'incomingVoter' || role === 'demotingVoter';
}
