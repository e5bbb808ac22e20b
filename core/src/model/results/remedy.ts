/** Defines a remedy: one complete way to end a shortage of capacity. */

import type { Words } from '../../base/messages/rendered';
import type { Component, Resource } from './resource';
import type { Deadline, PurchaseDates } from './size/deadline';

/**
 * The kinds of remedy, in the order in which they are offered if there are no prices.
 * - `setting`: a setting of a server, such as `isolation-level` or a smaller cache.
 * - `nodes`: the order of `size`.
 * - `machines`: larger disks, more memory or more cores.
 * - `objective`: `objectives.repair: replace`.
 */
export const remedyKinds = ['setting', 'nodes', 'machines', 'objective'] as const;
export type RemedyKind = (typeof remedyKinds)[number];

/** With its changes in the files, no condition of capacity fails or warns except those in `remains`, and none is worse. */
export interface Remedy {
  readonly kind: RemedyKind;
  readonly title: Words;
  /** Each `key` is a component with its new count, a key of the plan, or a setting of a server, which then has its `role`. */
  readonly changes: readonly {
    readonly key: string;
    readonly value: number | string;
    readonly role?: string;
  }[];
  /** A sentence with the settings and their values, if the title does not name them. */
  readonly settings?: Words;
  /** The added cost. Null if a price is unknown. */
  readonly costPerMonth: number | null;
  /** The added cost of machines that have a one-time price. */
  readonly costOnce?: number;
  /** The nodes that are given back within the period: their part of `costPerMonth`, and what they cost in all. */
  readonly temporary?: { readonly costPerMonth: number; readonly costInAll: number };
  /** True if it more than triples the nodes of a component. */
  readonly isOutOfProportion?: true;
  /** True if the cluster is less safe afterwards, so that only the user may choose it. */
  readonly givesUpSafety?: true;
  /** The month of the next shortage by the middle estimates. Null if there is none within eight years. */
  readonly untilMonth: number | null;
  /** How long the remedy lasts, such as `until June 2029`. */
  readonly until: Words;
  /** The component that runs short then. Absent if none does, or if more nodes would not help. */
  readonly untilComponent?: Component;
  /** `unknown` if a condition of capacity that was unknown before is still unknown, or if a shortage remains. */
  readonly status: 'ok' | 'unknown';
  /** Empty if there is none beside the cost. */
  readonly drawback: Words;
  /** The shortages that no remedy was found to end. */
  readonly remains: readonly Words[];
  readonly purchases: readonly PurchaseLine[];
  /** The arithmetic that shows how this remedy ends each shortage. */
  readonly reasons?: readonly Reason[];
  /** Set if the remedy fits the settings to the memory and also ends another shortage. A screen makes two actions of it. */
  readonly parts?: { readonly memory: RemedyWords; readonly rest: RemedyWords } | undefined;
}

/** What a remedy, or a part of it, says. */
export type RemedyWords = Pick<Remedy, 'title' | 'settings' | 'drawback'>;

/** A table that compares the use of one resource without a remedy and with it. */
export interface Reason {
  /** Such as `Why 6 TiKV of 4 TB: disk space in December 2027`. */
  readonly title: Words;
  /** Absent for the budget of a machine. */
  readonly resource?: Resource;
  /** Compares the first row with the last. Absent for the budget of a machine. */
  readonly sentence?: Words;
  /** The sum that gives the demand. */
  readonly sum: Words;
  readonly headings: readonly Words[];
  /** The first row is the cluster as it is, and the last one has the remedy. */
  readonly rows: readonly { readonly cells: readonly Words[]; readonly isEnough: boolean }[];
  readonly notes: readonly Words[];
}

/** Returns true if no shortage comes within `horizon` months. */
export function lastsFor({ untilMonth }: Remedy, horizon: number): boolean {
  return untilMonth === null || untilMonth > horizon;
}

/**
 * The key of the options that were tried to find the recommended one, if others were left out. Reading `remedies` then
 * tries those too. No copy and no JSON of an answer has this key.
 */
export const triedFirst = Symbol('options tried first');

/** The options of an answer. Before they are tried, there are none. */
export interface RemedyChoice {
  readonly remedies: readonly Remedy[];
  readonly recommended: RemedyKind | null;
  /** `hasAllSafe` is true if only options that give up safety were left out. */
  readonly [triedFirst]?: { readonly remedies: readonly Remedy[]; readonly hasAllSafe: boolean } | undefined;
}

/** Returns the remedy of a kind, by default the recommended one. */
export function chosenRemedy(
  options: RemedyChoice,
  kind: RemedyKind | null = options.recommended,
): Remedy | undefined {
  const isChosen = (remedy: Remedy) => remedy.kind === kind;
  return options[triedFirst]?.remedies.find(isChosen) ?? options.remedies.find(isChosen);
}

/** Returns true if an answer has any option. */
export function hasRemedy(options: RemedyChoice): boolean {
  return (options[triedFirst] ?? options).remedies.length > 0;
}

/** Returns true if an option changes a setting. */
export function isChangedBy(options: RemedyChoice, key: string): boolean {
  const changesIt = ({ changes }: Remedy) => changes.some((change) => change.key === key);
  return options[triedFirst]?.remedies.some(changesIt) || options.remedies.some(changesIt);
}

/** Returns the options that screens list: the recommended one first, and none that nobody would choose. */
export function shownRemedies(options: RemedyChoice): Remedy[] {
  const first = chosenRemedy(options);
  const others = options.remedies.filter(
    (remedy) => remedy !== first && (!remedy.isOutOfProportion || first?.isOutOfProportion),
  );
  return first ? [first, ...others] : others;
}

/** One line of a purchase request. */
export interface PurchaseLine extends Deadline, PurchaseDates {
  readonly component: Component;
  /** The line in a few words, such as `3 TiKV`. */
  readonly what: Words;
  readonly item: Words;
  readonly count: number;
  /** The resource that runs short first without this purchase. Absent if it is only needed to survive a failure. */
  readonly resource?: Resource;
  /** Where the new nodes go, such as `1 in z1 and 1 in z2`. Absent if that is unknown. */
  readonly places?: Words;
  /** The month from which the first of them is needed, and its date if today's date is known. */
  readonly month: number;
  readonly date: string | null;
  /** The name of the event that makes the purchase due, as the user wrote it. Null for none. */
  readonly event: string | null;
  readonly costPerMonth: number | null;
  /** The cost from `neededBy` to `until`, for nodes that are given back. */
  readonly costInAll?: number;
  /** True for nodes that an earlier line has given back. */
  readonly isRepeat?: true;
}

/** Returns the purchases that are due first. They are today's order, and the others can wait. */
export function firstPurchasesOf({ purchases }: Pick<Remedy, 'purchases'>): PurchaseLine[] {
  const firstMonth = Math.min(...purchases.map(({ month }) => month));
  return purchases.filter(({ month }) => month === firstMonth);
}
