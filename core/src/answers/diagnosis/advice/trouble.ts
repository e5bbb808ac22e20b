import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import type { Access } from '../../actions/action';
import type { NodeName } from '../../actions/processes';
import type { SiteRules } from './site-rules';

/** The state that was reached, in plain data. Shares are 0..1. */
export interface Trouble extends Access {
  readonly pd: 'quorum' | 'lost' | 'unknown';
  /** Members that are gone: `ADDR:PORT`, on Kubernetes their Pods. */
  readonly pdFailed: readonly string[];

  /** Those that are not well. */
  readonly stores: readonly TroubledStore[];
  /** Those that are not known to be down. */
  readonly liveNodes: readonly NodeName[];
  /** Those that do not answer, and that the deployer knows. */
  readonly deadNodes: readonly NodeName[];
  /** The zones, racks and their like that have failed as a whole. */
  readonly wideDomains?: readonly FailedDomain[];
  /** Where Regions have no quorum, and the rules ask for voters on stores that are all gone. */
  readonly siteRules?: SiteRules | undefined;
  /** Under DR auto-sync, the stores that are left are all at one site. */
  readonly isDrSiteLost?: boolean;
  /** An unsafe recovery has rebuilt Regions. */
  readonly isRecovered?: boolean;
  /** Share of Regions without a quorum. */
  readonly noQuorum: number;
  /** The silent stores that a quorum can do without. Default: none. */
  readonly notForQuorum?: readonly string[];
  /** Share of Regions without any copy left. */
  readonly lost: number;
  /** Share of Regions that keep their quorum and stay one copy short. */
  readonly missing: number;
  readonly tidbLost: boolean;
  /** Stores are away for a while, longer than PD waits for them (`max-store-down-time`), and come back. */
  readonly away?: { readonly forMs: number; readonly downMs: number };
  /** Stores that are away at the same time, and with them the quorum of some Regions; all come back. */
  readonly together?: readonly string[];
  /** What keeps PD from making the missing copies. */
  readonly obstacles: readonly TroubleObstacle[];
}

export function isStore({ role }: NodeName): boolean {
  return role === 'tikv' || role === 'tiflash';
}

export interface TroubledStore {
  /** `ADDR:PORT`, on Kubernetes the Pod. */
  readonly address: string;
  /** PD's id, where it is known. */
  readonly id?: number;
  readonly state: 'Down' | 'Disconnected' | 'Offline';
  /** Of a store that is `Offline`: it does not answer either. */
  readonly isSilent?: boolean;
  /** Scaled in with `--force`: TiUP does not know it any more, and PD still does. */
  readonly isForgotten?: boolean;
  /** PD has removed it, and Regions still have voters there. It cannot return. */
  readonly isRemoved?: boolean;
  /** PD has made its copies anew elsewhere. */
  readonly isEmptied?: boolean;
}

export interface TroubleObstacle {
  readonly reason: ObstacleReason;
  /** The stores that it is about. */
  readonly stores: readonly string[];
  /** The location label of `isolation-level`. */
  readonly level?: string;
  /** `pd/default`. */
  readonly rule?: string;
  /** The key that is 0, such as `replica-schedule-limit`; of a scheduler or a weight what pd-ctl takes. */
  readonly setting?: string;
  /** Where only TiFlash can take what is missing. */
  readonly tiflash?: { /** Nodes that are up and stay. */ readonly nodes: number };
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
  | 'leaders-held'
  | 'slow-store'
  | 'slow-leaders'
  | 'hanging'
  | 'line-cut'
  | 'weight-zero'
  | 'failover-room'
  | 'removing-stuck';

/** Stores that do not answer; one that only leaves still does. */
export function silentStores({ stores }: Pick<Trouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state, isSilent }) => state !== 'Offline' || isSilent === true);
}

/** Those of them that are to serve again: nobody is removing them. */
export function failedStores({ stores }: Pick<Trouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state }) => state !== 'Offline');
}

/** Those that PD empties, and that still answer. */
export function leavingStores({ stores }: Pick<Trouble, 'stores'>): readonly TroubledStore[] {
  return stores.filter(({ state, isSilent }) => state === 'Offline' && isSilent !== true);
}

/** The addresses of those that TiUP has removed by force, and PD still knows. */
export function forgottenStores({ stores }: Pick<Trouble, 'stores'>): readonly string[] {
  return stores.flatMap(({ address, isForgotten }) => (isForgotten === true ? address : []));
}
