/** Defines the parsed form of a plan's `objectives.survive` and `objectives.rebuild`. */

import { isMachineLevel, rankOf } from './level-names';
import type { Sourced } from './source';

/** The unit whose loss the cluster must survive: none, a process, a machine, or a failure domain such as a zone. */
export type FailureUnit = 'nothing' | 'process' | 'machine' | 'domain';

/** A level of failure. `value` is its name, as `survive --require` accepts it. */
export interface SurviveLevel {
  readonly value: string;
  readonly unit: FailureUnit;
}

export type SurviveObjective = SurviveLevel & Sourced<string>;

/** Parses `none`, `store`, a name for machines such as `host`, or a label's key. Ignores case. */
export function surviveLevel(name: string): SurviveLevel {
  const word = name.toLowerCase();
  if (word === 'none') return { value: word, unit: 'nothing' };
  if (word === 'store') return { value: word, unit: 'process' };
  return { value: name, unit: isMachineLevel(name) ? 'machine' : 'domain' };
}

const units: readonly FailureUnit[] = ['nothing', 'process', 'machine', 'domain'];

/**
 * Returns true unless the loss of one `level` is known to be no larger than that of one `other`. `labels` are the cluster's
 * location labels, from coarse to fine.
 */
export function mayBeWider(
  level: SurviveLevel,
  other: SurviveLevel,
  labels: readonly string[] = [],
): boolean {
  if (level.unit !== 'domain' || other.unit !== 'domain')
    return units.indexOf(level.unit) > units.indexOf(other.unit);
  const [name, otherName] = [level.value.toLowerCase(), other.value.toLowerCase()];
  const keys = labels.map((label) => label.toLowerCase());
  if (keys.includes(name) && keys.includes(otherName)) return keys.indexOf(name) < keys.indexOf(otherName);
  return name !== otherName && (rankOf(name) ?? -1) < (rankOf(otherName) ?? 0);
}

/** The failure to survive if the plan states none. This default depends on what is judged. */
export const unstatedSurvival = {
  /**
   * For a cluster on machines: the loss of one machine. `size` and `design` count nodes for this loss, and the objectives
   * for recovery time and data loss are judged against it.
   */
  machines: surviveLevel('host'),
  /** For a cluster on Kubernetes: the loss of one store, because no file says which Pods share a Node. */
  pods: surviveLevel('store'),
} as const;
