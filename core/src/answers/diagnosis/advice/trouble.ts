/** Defines the input of the advice: which nodes are down, which Regions are affected, and what blocks PD. */

import type { VolumeKind } from '../../../input/formats/operator/volume-kind';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import type { ClusterAccess } from '../../actions/action';
import type { NodeName } from '../../actions/processes';
import type { PodTrouble } from './pod-trouble';
import type { SiteRules } from './site-rules';

/** The state of a troubled cluster as plain data, from which the advice is built. Fractions are 0..1. */
export interface ClusterTrouble extends ClusterAccess {
  /** Whether PD has a majority of its members. */
  readonly pd: 'quorum' | 'lost' | 'unknown';
  /** The same, if the zones follow the subnets. It changes only the wording. */
  readonly likelyPd?: ClusterTrouble['pd'];
  /** True if a simulated crash has destroyed disks that a quorum needs. */
  readonly hasLostDisks?: boolean;
  /** True if a cut link takes a majority away. A recovery could not work across the cut, and may be needless. */
  readonly isDivided?: boolean;
  /** The PD members that are down, as `ADDR:PORT`, or as Pods on Kubernetes. */
  readonly pdFailed: readonly string[];

  /** The stores that are down, disconnected or leaving. */
  readonly stores: readonly TroubledStore[];
  /** The addresses of the TiKV with full disks. Empty unless one of them is down, and still has replicas. */
  readonly fullStores?: readonly string[];
  /** The nodes that are not known to be down. */
  readonly liveNodes: readonly NodeName[];
  /** The nodes that do not answer and that TiUP or TiDB Operator still lists. */
  readonly deadNodes: readonly NodeName[];
  /** The kind of each Pod's volumes, by the Pod's id. */
  readonly volumes?: ReadonlyMap<string, VolumeKind>;
  readonly pods?: PodTrouble | undefined;
  /** The domains above the machine level, such as zones and racks, that have failed as a whole. */
  readonly wideDomains?: readonly FailedDomain[];
  /** Returns the zones of the TiKV stores with these addresses, as far as PD knows them. */
  readonly zonesOf?: (addresses: readonly string[]) => readonly string[];
  /**
   * Replacement placement rules. Set if Regions have no quorum, and the current rules require voters on stores that are
   * all gone.
   */
  readonly siteRules?: SiteRules | undefined;
  /** True if DR auto-sync is on and all remaining stores are in one data centre. */
  readonly isDrSiteLost?: boolean;
  /** True if an unsafe recovery has rebuilt Regions. */
  readonly isRecovered?: boolean;
  /** The fraction of Regions without a quorum. */
  readonly noQuorumShare: number;
  /** The unreachable stores that are not needed to restore the quorums. The default is none. */
  readonly notForQuorum?: readonly string[];
  /** The fraction of Regions without any copy left. */
  readonly noCopyShare: number;
  /** The fraction of Regions that keep their quorum and stay one copy short. */
  readonly missingCopyShare: number;
  /** True if no TiDB server is left. */
  readonly tidbLost: boolean;
  /** True if TiFlash queries fail in a way after which TiDB can run them again on TiKV. */
  readonly canFallBackToTikv?: boolean | undefined;
  /**
   * Set if stores come back, but only after PD has begun to replace their copies. `forMs` is how long they are away,
   * and `downMs` is `max-store-down-time`.
   */
  readonly away?: { readonly forMs: number; readonly downMs: number; readonly stores?: readonly string[] };
  /** The stores whose temporary outages overlap, so that some Regions lose their quorum. */
  readonly together?: readonly string[];
  /** The obstacles that keep PD from creating the missing copies. */
  readonly obstacles: readonly TroubleObstacle[];
}

export interface TroubledStore {
  /** The store as `ADDR:PORT`, or as its Pod on Kubernetes. */
  readonly address: string;
  /** PD's id of the store, if it is known. */
  readonly id?: number;
  readonly state: 'Down' | 'Disconnected' | 'Offline';
  /** True if a store that is `Offline` also does not answer. */
  readonly isSilent?: boolean;
  /** True if the store was scaled in with `--force`, so that PD still lists it and TiUP does not. */
  readonly isForgotten?: boolean;
  /** True if PD has removed the store while Regions still have voters on it. The store cannot return. */
  readonly isRemoved?: boolean;
  /** True if PD has rebuilt the store's copies elsewhere, and its zone needs no other store. */
  readonly isEmptied?: boolean;
}

/** A setting or a state that keeps PD or a store from working, and that the user can change. */
export interface TroubleObstacle {
  readonly reason: ObstacleReason;
  /** The addresses of the affected stores. */
  readonly stores: readonly string[];
  /** The location label that PD's `isolation-level` names, such as `zone`. */
  readonly level?: string;
  /** The name of the rule, such as `pd/default`. */
  readonly rule?: string;
  /**
   * If `reason` is `limit-zero`, this is the key whose value is 0, such as `replica-schedule-limit`. If the obstacle is
   * a scheduler or a weight, this is the arguments of the pd-ctl command that removes the obstacle.
   */
  readonly setting?: string;
  /** Set if only TiFlash can take the missing copies. */
  readonly tiflash?: { /** The number of TiFlash nodes that are up and stay. */ readonly nodes: number };
}

export type ObstacleReason =
  | 'isolation-level'
  | 'low-space'
  | 'low-space-ratio'
  | 'disk-full'
  | 'too-few-stores'
  | 'label-constraint'
  | 'halted'
  | 'limit-zero'
  | 'merge-within-tables'
  | 'rules-off'
  | 'scheduler-off'
  // An evict-leader or grant-leader scheduler was left running.
  | 'leaders-held'
  | 'slow-store'
  | 'slow-leaders'
  | 'hanging'
  // Nodes run, but a partition has cut them off.
  | 'cut-off'
  | 'weight-zero'
  // No Kubernetes Node has room for TiDB Operator's failover Pod.
  | 'failover-room'
  | 'removing-stuck';

/** Returns the stores that do not answer. A store that is only leaving still answers. */
export function silentStores({ stores }: Pick<ClusterTrouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state, isSilent }) => state !== 'Offline' || isSilent === true);
}

/** Returns the stores that do not answer and are not being removed. */
export function failedStores({ stores }: Pick<ClusterTrouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state }) => state !== 'Offline');
}

/** Returns the addresses of the failed stores that still have copies: neither scaled in by force, nor rebuilt elsewhere. */
export function restartableStores(trouble: Pick<ClusterTrouble, 'stores'>): readonly string[] {
  return failedStores(trouble).flatMap(({ address, isForgotten, isEmptied }) =>
    isForgotten || isEmptied ? [] : address,
  );
}

/** Returns the stores that PD is emptying and that still answer. */
export function leavingStores({ stores }: Pick<ClusterTrouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state, isSilent }) => state === 'Offline' && isSilent !== true);
}

/** Returns the addresses of the stores that TiUP has removed by force and that PD still lists. */
export function forgottenStores({ stores }: Pick<ClusterTrouble, 'stores'>): readonly string[] {
  return stores.flatMap(({ address, isForgotten }) => (isForgotten === true ? address : []));
}
