import type { Instance } from '../../input/cluster/cluster';
import type { Command } from '../actions/action';
import type { Difference } from './difference/difference';

/** What is to be written into the topology or the manifests. */
export type Edits = Partial<Pick<Difference, 'settings' | 'fields' | 'manifests' | 'relabelled'>>;

/** TiUP or TiDB Operator: the actions of a change. The instances of one call have one role. */
export interface Deployer {
  readonly show: string;
  /** `n`: the number of the step, for the name of its file. `waves`: how the nodes leave again in a rollback. */
  readonly scaleOut: (
    instances: readonly Instance[],
    n: number,
    waves: readonly (readonly Instance[])[],
  ) => Command[];
  readonly scaleIn: (instances: readonly Instance[]) => Command[];
  /** Once they are gone or Tombstone. */
  readonly cleanUp: (instances: readonly Instance[]) => Command[];
  /** Writes the edits, and restarts `restarted` one after another. */
  readonly edit: (edits: Edits, restarted: readonly Instance[]) => Command[];
  /** Whether any edit of its configuration restarts an instance. */
  readonly restartsOnEdit: (instance: Instance) => boolean;
  readonly upgrade: () => Command[];
}
