/** `objectives.survive` of a plan, parsed once. */

import { isMachineLevel } from './level-names';
import type { Sourced } from './source';

/** Any one unit of this kind may fail: none, a process, a machine, or a domain of a location label such as `zone`. */
export type FailureUnit = 'nothing' | 'process' | 'machine' | 'domain';

/** `value` is the name of the level, as `survive --require` takes it. */
export interface SurviveLevel {
  readonly value: string;
  readonly unit: FailureUnit;
}

export type SurviveObjective = SurviveLevel & Sourced<string>;

/** Reads `none`, `store`, a name for machines such as `host`, or a label's key. Case does not count. */
export function surviveLevel(name: string): SurviveLevel {
  const word = name.toLowerCase();
  if (word === 'none') return { value: word, unit: 'nothing' };
  if (word === 'store') return { value: word, unit: 'process' };
  return { value: name, unit: isMachineLevel(name) ? 'machine' : 'domain' };
}

/** What may fail where the plan does not say. */
export const unstatedSurvival = {
  /** Sizing keeps room for one store. */
  capacity: surviveLevel('store'),
  /** `design` builds for one machine, and `rto` and `rpo` are judged for it. */
  machines: surviveLevel('host'),
  /** No file says which Pods share a Node. */
  pods: surviveLevel('store'),
} as const;
