/** Defines the common interface for editing encryption settings on TiUP and on Kubernetes. */

import type { ClusterState } from '../action';
import type { Encryption, KeyTable, MasterKey } from './master-key';

/** Servers that store data and share one configuration: a store on TiUP, a component or a group on Kubernetes. */
export interface KeyHolder {
  readonly id: string;
  readonly encryption: Encryption;
  /**
   * Returns `state` with `key` written into `table` of this holder's configuration, or undefined if the configuration
   * cannot be edited. The servers also need access to the key, such as a mounted volume. This is copied from
   * `keyedState`, a later state in which they already use the key.
   */
  readonly withKey: (
    state: ClusterState,
    table: KeyTable,
    key: MasterKey,
    keyedState: ClusterState,
  ) => ClusterState | undefined;
}
