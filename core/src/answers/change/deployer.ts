/** Defines the interface through which a change uses its deployer, which is TiUP or TiDB Operator. */

import type { Instance } from '../../input/cluster/cluster';
import type { Difference } from '../../model/difference/difference';
import type { Command } from '../actions/action';

/** The changes to write into the topology or the manifests. */
export type Edits = Partial<Pick<Difference, 'settings' | 'fields' | 'manifests' | 'relabelled'>>;

/** Builds the commands of a change for TiUP or TiDB Operator. All instances in one call have the same role. */
export interface Deployer {
  /** The command that lists the nodes and their states. */
  readonly show: string;
  /**
   * Returns the commands that add nodes. The step number `n` is used in the name of TiUP's scale-out file. `waves`
   * are the groups in which a rollback removes the nodes again, one group after the other.
   */
  readonly scaleOut: (
    instances: readonly Instance[],
    n: number,
    waves: readonly (readonly Instance[])[],
  ) => Command[];
  readonly scaleIn: (instances: readonly Instance[]) => Command[];
  /** Returns the commands to run once the instances are gone or Tombstone. */
  readonly cleanUp: (instances: readonly Instance[]) => Command[];
  /** Returns the commands that write the edits and restart the instances in `restarted` one by one. */
  readonly edit: (edits: Edits, restarted: readonly Instance[]) => Command[];
  /** Returns true if the deployer restarts the instance by itself whenever its configuration is edited. */
  readonly restartsOnEdit: (instance: Instance) => boolean;
  readonly upgrade: () => Command[];
}
