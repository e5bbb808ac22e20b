import type { ClusterState } from '../action';
import type { Encryption, KeyTable, MasterKey } from './master-key';

/** Servers with data and one configuration: a store on TiUP, a component or a group on Kubernetes. */
export interface KeyHolder {
  readonly id: string;
  readonly encryption: Encryption;
  /**
   * `state` with `key` in that table of the holder's configuration. `reached` is a state in which the servers can read the
   * key. Undefined if the configuration cannot be edited.
   */
  readonly withKey: (
    state: ClusterState,
    table: KeyTable,
    key: MasterKey,
    reached: ClusterState,
  ) => ClusterState | undefined;
}
