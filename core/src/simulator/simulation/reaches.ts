/** Asks the model of the network who reaches whom, for each state of a simulation. */

import { cached } from '../../base/collections/maps';
import { once } from '../../base/collections/remembered';
import type { Node } from '../../model/description/nodes';
import { type Network, withNodes } from '../../model/network/network';
import type { PlacedData } from '../../model/network/placed-data';
import { type NetworkSituation, type Reach, reachOf } from '../../model/network/reach';
import type { Service } from '../../model/results/service';
import type { Faults } from './faults';
import { pdLeaderAtStart, type Script, silences } from './script/script';

/** The nodes of the cluster at one time, and those of them that respond. */
interface Membership {
  readonly members: readonly Node[];
  readonly serving: readonly Node[];
}

/** Returns where PD puts the data in a cluster of these nodes. */
export type PlacedDataOf = (members: readonly Node[]) => PlacedData | undefined;

export class ReachCache {
  /** The member that leads PD. It is unknown once that member has been silent. */
  private pdLeader: string | undefined;
  private readonly byState = new Map<string, Reach>();
  private readonly forwardedShares = new Map<Reach, number>();
  private readonly atStart: () => Network;

  constructor(
    private readonly script: Script,
    private readonly faults: Faults,
    private readonly placedData: PlacedDataOf,
  ) {
    this.pdLeader = pdLeaderAtStart(script);
    this.atStart = once(() => withNodes(script.start.network, script.start.nodes, pdLeaderAtStart(script)));
  }

  /** The network before the first step. */
  get network(): Network {
    return this.atStart();
  }

  /** Returns who reaches whom in a new state, or undefined if nothing is cut. It must be called for every state. */
  during(state: Membership): Reach | undefined {
    const { pdLeader, faults } = this;
    if (pdLeader !== undefined && !state.serving.some(({ id }) => id === pdLeader)) this.pdLeader = undefined;
    if (!faults.active.some(({ failure }) => failure.how.kind === 'partition')) return undefined;
    const faultKeys = faults.active.map((fault) => [faults.all.indexOf(fault), fault.nodes.size]);
    const key = JSON.stringify([
      faultKeys,
      state.members.length,
      state.serving.map(({ id }) => id),
      this.pdLeader,
    ]);
    return cached(this.byState, key, () => this.atEnd(state, state.members));
  }

  /** Returns who reaches whom in the latest state, with only these of its nodes. */
  atEnd(state: Membership, members: readonly Node[]): Reach {
    const { faults, pdLeader } = this;
    const silenced = (isPartition: boolean) =>
      faults.nodesWith((failure) => silences(failure) && (failure.how.kind === 'partition') === isPartition);
    const down = silenced(false);
    const cutOff = [...silenced(true)].flatMap((node) => (down.has(node) || node.isDown ? [] : node.id));
    return this.judged({ ...state, members }, { cuts: faults.cuts, cutOff: new Set(cutOff), pdLeader });
  }

  /** Returns who reaches whom in an earlier state, in which nothing was cut. */
  without(state: Membership): Reach {
    return this.judged(state, { cuts: [], cutOff: new Set(), pdLeader: pdLeaderAtStart(this.script) });
  }

  private judged(
    { members, serving }: Membership,
    known: Pick<NetworkSituation, 'cuts' | 'cutOff' | 'pdLeader'>,
  ): Reach {
    const { start, described } = this.script;
    const responding = new Set(serving);
    const silent = new Set(members.flatMap((node) => (responding.has(node) ? [] : node.id)));
    const data = known.cuts.length > 0 ? this.placedData(members) : undefined;
    return reachOf(withNodes(start.network, members, known.pdLeader), {
      ...described.requests,
      ...known,
      silent,
      data,
    });
  }

  /** Returns the share of the application's requests that fail only until TiDB forwards them. */
  forwardedShare(reach: Reach): number {
    const { network, situation, failing } = reach;
    if (situation.forwarding.size === 0 || situation.cuts.length === 0) return 0;
    return cached(this.forwardedShares, reach, () =>
      Math.max(0, reachOf(network, { ...situation, forwarding: new Set() }).failing.mid - failing.mid),
    );
  }
}

/** Returns the state of the services, once PD's members that cannot reach one another are counted too. */
export function withPdAfterCuts(service: Service, reach: Reach | undefined): Service {
  if (reach === undefined || reach.seats.length > 0 || service.pd !== 'quorum') return service;
  return { ...service, pd: reach.uncertainRoles.includes('pd') ? 'unknown' : 'lost' };
}
