import type { Instance } from '../../input/cluster/cluster';
import { withoutSecrets } from '../../model/results/secrets';
import type { Difference } from './difference/difference';

/** What is to be written into the topology or the manifests. */
export type Edits = Partial<Pick<Difference, 'settings' | 'fields' | 'manifests' | 'relabelled'>>;

/** TiUP or TiDB Operator: the commands of a change, as lines for a shell. The instances of one call have one role. */
export interface Deployer {
  readonly show: string;
  /** `n`: the number of the step, for the name of its file. */
  readonly scaleOut: (instances: readonly Instance[], n: number) => string[];
  readonly scaleIn: (instances: readonly Instance[]) => string[];
  /** Once they are gone or Tombstone. */
  readonly cleanUp: (instances: readonly Instance[]) => string[];
  /** Writes the edits, and restarts `restarted` one after another. */
  readonly edit: (edits: Edits, restarted: readonly Instance[]) => string[];
  /** Whether any edit of its configuration restarts an instance. */
  readonly restartsOnEdit: (instance: Instance) => boolean;
  readonly upgrade: () => string[];
}

/** A command that reads these lines from its standard input. None of them may hold a line end. */
export function withInput(command: string, lines: readonly string[]): string {
  return [`${command} <<'EOF'`, ...lines, 'EOF'].join('\n');
}

/** A value, with dots in its place if its key calls it a secret. */
export function shownValue(key: string, value: string): string {
  return `${key}: ${value}`
    .split('\n')
    .map(withoutSecrets)
    .join('\n')
    .slice(key.length + 2);
}
