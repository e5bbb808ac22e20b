/** What pasted output has shown of a running cluster besides PD's dumps, and what it has not. */

import type { Place } from '../../base/text/tree/node';
import type { RunningStoreState } from './running';

/** What an import may not have seen, by the words of the comment `# regionwise: unknown=…`. */
export const unseenWords = [
  'max-replicas',
  'location-labels',
  'store-labels',
  'pd',
  'tidb',
  'pod-spec',
] as const;
export type Unseen = (typeof unseenWords)[number];

/** A node that is not up. */
export interface ShownState {
  readonly state: RunningStoreState;
  /** As the output has it: `Pending Offline`, `CrashLoopBackOff`. */
  readonly word: string;
  /** The comment, or the file that shows it. */
  readonly at: Place;
}

export interface Shown {
  readonly unseen: ReadonlySet<Unseen>;
  /** The components of which the state of every node was seen. */
  readonly seenRoles: ReadonlySet<string>;
  /** By the id of the instance. */
  readonly states: ReadonlyMap<string, ShownState>;
  /** The id of the PD member that leads. */
  readonly pdLeader?: string | undefined;
}

/** The state that a word of TiUP, PD or Kubernetes stands for. Undefined where the program could not find it out. */
export function stateOfWord(word: string | undefined): RunningStoreState | undefined {
  if (word === undefined || /^(?:|-|n\/a)$/i.test(word)) return undefined;
  if (/^(?:up|serving|preparing|running|healthy|active)/i.test(word)) return 'Up';
  if (/^(?:tombstone|removed)/i.test(word)) return 'Tombstone';
  if (/offline|^removing/i.test(word)) return 'Offline';
  return /^disconnected/i.test(word) ? 'Disconnected' : 'Down';
}

const bestFirst: readonly (RunningStoreState | undefined)[] = [
  undefined,
  'Up',
  'Offline',
  'Disconnected',
  'Down',
  'Tombstone',
];

/** Where two sources differ, the worse state counts: the other source may be older, or may not see the fault. */
export function isWorse(state: RunningStoreState | undefined, other: RunningStoreState | undefined): boolean {
  return bestFirst.indexOf(state) > bestFirst.indexOf(other);
}

/** A node in such a state serves nothing. */
export function isDownState(state: RunningStoreState | undefined): boolean {
  return state === 'Down' || state === 'Disconnected';
}
