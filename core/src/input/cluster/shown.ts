/**
 * Defines what pasted output, such as that of `tiup cluster display`, says about a running cluster. Dumps of PD are
 * handled elsewhere. A fact is "shown" if the output has it, and "unseen" if not.
 */

import type { Place } from '../../base/text/tree/node';
import type { RunningStoreState } from './running';

/** The facts that an import may lack, as the comment `# regionwise: unknown=…` names them. */
export const unseenWords = [
  'max-replicas',
  'location-labels',
  'store-labels',
  'stores',
  'pd',
  'tidb',
  'pod-spec',
] as const;
export type Unseen = (typeof unseenWords)[number];

/** The state of a node that the output shows as not up. */
export interface ShownState {
  /** Undefined for a store that PD does not know. */
  readonly state: RunningStoreState | undefined;
  /** The state as the output spells it, such as `Pending Offline` or `CrashLoopBackOff`. */
  readonly word: string;
  /** True for a store that is down, and that PD is also removing. */
  readonly isAbandoned?: true;
  /** The place of the comment or the output that shows the state. */
  readonly at: Place;
}

/** What the pasted output says of one cluster. */
export interface PastedFacts {
  readonly unseen: ReadonlySet<Unseen>;
  /** The components for which the output shows the state of every node. */
  readonly seenRoles: ReadonlySet<string>;
  /** The states of the nodes that are not up, by instance id. */
  readonly states: ReadonlyMap<string, ShownState>;
  /** The addresses of the Tombstones that an import left out, although they are not pruned yet. */
  readonly tombstones?: readonly string[];
  /** The path of an output whose command selected only some nodes. */
  readonly filteredPath?: string | undefined;
  /** The id of the PD leader. */
  readonly pdLeader?: string | undefined;
}

/** TiUP's status of a store that PD does not know. Source: pingcap/tiup, `checkStoreStatus`. */
export const notInPd = 'N/A';

/** Converts a status word of TiUP, PD or Kubernetes to a state. Returns undefined if the word means "unknown". */
export function stateOfWord(word: string | undefined): RunningStoreState | undefined {
  if (word === undefined || /^(?:|-|n\/a)$/i.test(word)) return undefined;
  if (/^(?:up|serving|preparing|running|healthy|active)/i.test(word)) return 'Up';
  if (/^(?:tombstone|removed)/i.test(word)) return 'Tombstone';
  if (/offline|^removing/i.test(word)) return 'Offline';
  return /^disconnected/i.test(word) ? 'Disconnected' : 'Down';
}

const statesFromBestToWorst: readonly (RunningStoreState | undefined)[] = [
  undefined,
  'Up',
  'Offline',
  'Disconnected',
  'Down',
  'Tombstone',
];

/**
 * Returns whether `state` is worse than `other`. If two sources disagree, callers take the worse state, because
 * either source may be outdated or may have missed a fault.
 */
export function isWorse(state: RunningStoreState | undefined, other: RunningStoreState | undefined): boolean {
  return statesFromBestToWorst.indexOf(state) > statesFromBestToWorst.indexOf(other);
}

/** Returns whether a node in this state serves no requests. */
export function isDownState(state: RunningStoreState | undefined): boolean {
  return state === 'Down' || state === 'Disconnected';
}
