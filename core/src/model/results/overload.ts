/** Defines when a resource counts as busy or overloaded, and builds the message for it. */

import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { partName } from './names';
import type { Guess } from './outcome';
import { type Resource, resourceNames } from './resource';

/** The use of a resource after a failure. The resource is busy from 80 % of its capacity, and overloaded above 100 %. */
export interface Overload {
  /** A component, or the node, machine or domain that is busier than the rest of the component. */
  readonly scope: string;
  readonly resource: Resource;
  /** The use, as a fraction of the total capacity of the remaining nodes. */
  readonly at: number;
  /** Set if the resource is overloaded, or busy, only by a guess. */
  readonly guess?: GuessedOverload;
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

const overloadTemplate = tr('{scope} needs {at} of its {resource}');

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
export function overloadMessage({ scope, resource, at }: Overload): Message {
  return message(overloadTemplate, {
    scope: partName(roleName(scope)),
    resource: message(resourceNames[resource]),
    at: printShare(at),
  });
}

/** Returns the resources that are at least busy, the busiest first. */
export function busiestFirst(load: readonly Overload[]): Overload[] {
  return load.filter(({ at }) => at >= busyShare).sort((a, b) => b.at - a.at);
}

/** Returns true if the nodes are not known to carry the load: the overload is proved, or probable even with all nodes up. */
export function isLikelyOverload(use: Pick<Overload, 'at' | 'guess'>): boolean {
  return isProvedOverload(use) || use.guess?.isProbable === true;
}
