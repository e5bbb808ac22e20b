/** Defines when a resource counts as busy or overloaded, and builds the message for it. */

import { roleName } from '../../base/facts/roles';
import { type Message, message, tr, type Wording } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { partLevel, partName } from './names';
import type { Guess } from './outcome';
import { type Component, type Resource, resourceNames } from './resource';

/** The nodes that a load is about. */
export interface LoadScope {
  /** A role, or the node, machine or domain that is busier than the rest of the role. */
  readonly scope: string;
  /** Set if the scope does not tell: for a node or a domain, and for the two kinds of TiFlash on S3. */
  readonly component?: Component;
  /** The application's location, if only the TiDB there get queries. The load is then a share of their capacity. */
  readonly within?: string;
}

/** The use of a resource after a failure. The resource is busy from 80 % of its capacity, and overloaded above 100 %. */
export interface Overload extends LoadScope {
  readonly resource: Resource;
  /** The use, as a fraction of the total capacity of the remaining nodes. */
  readonly at: number;
  /** Set for a disk that PD fills no further, although `at` is not yet busy. The file system reserves the difference. */
  readonly isLowOnSpace?: true;
  /** Set if the resource is overloaded, or busy, only by a guess. */
  readonly guess?: GuessedOverload;
  /**
   * Set unless the cause is simply that fewer nodes do the work:
   * - `today`: the loss adds nothing to the use.
   * - `application`: the application stays with the TiDB that are left at its location.
   * - `repair`: the use passes its limit only with the replicas that PD rebuilds on these stores.
   */
  readonly dueTo?: 'today' | 'application' | 'repair';
}

/** A guess with the used fractions at its two ends. Other files have no high end. */
export interface GuessedOverload extends Guess {
  readonly low: number;
  readonly high?: number;
}

/** Returns true if the load is beyond the capacity, whatever is guessed. */
export function isProvedOverload({ at, guess }: Pick<Overload, 'at' | 'guess'>): boolean {
  return at > 1 && guess === undefined;
}

/** The use above which requests queue, for any resource. */
export const busyShare = 0.8;

const messages = {
  needs: tr('{scope} needs {at} of its {resource}'),
  today: tr('{scope} needs {at} of its {resource}, as it does with all nodes up'),
  application: tr('{scope} needs {at} of its {resource}, because the application uses no other'),
  repair: tr('{scope} needs {at} of its {resource} once PD has rebuilt the replicas there'),
  inDomain: tr('{role} in {domain}'),
};

/** Returns a name such as `TiDB` or `TiKV in z1`. A node or a machine has only its address. */
export function loadName({ scope, component, within }: LoadScope): Wording {
  const [role = scope] = component?.split('-') ?? [];
  const domain = within ?? scope;
  return role === domain || (partLevel(domain) ?? 'machine') === 'machine'
    ? partName(roleName(scope))
    : message(messages.inDomain, { role: roleName(role), domain: partName(domain) });
}

/**
 * Returns the resource that is furthest beyond its capacity, or undefined if the remaining nodes carry the load.
 * `overloaded` must be sorted with the busiest first.
 */
export function overloadOf({
  overloaded,
}: {
  readonly overloaded: readonly Overload[];
}): Overload | undefined {
  return overloaded.find(isProvedOverload);
}

/** Returns a message such as `TiDB needs 112.5 % of its CPU`. */
export function overloadMessage(overload: Overload): Message {
  return message(messages[overload.dueTo ?? 'needs'], {
    scope: loadName(overload),
    resource: message(resourceNames[overload.resource]),
    at: printShare(overload.at),
  });
}

/** Returns the resources that are at least busy, the busiest first. */
export function busiestFirst(load: readonly Overload[]): Overload[] {
  return load.filter(({ at, isLowOnSpace }) => at >= busyShare || isLowOnSpace).sort((a, b) => b.at - a.at);
}

/** Returns true if the nodes are not known to carry the load: the overload is proved, or probable even with all nodes up. */
export function isLikelyOverload(use: Pick<Overload, 'at' | 'guess'>): boolean {
  return isProvedOverload(use) || use.guess?.isProbable === true;
}

/** Returns a test for the uses of the same resource by the same nodes. */
export function isSameLoad({ scope, component, resource }: Overload): (other: Overload) => boolean {
  return (other) => other.scope === scope && other.component === component && other.resource === resource;
}
