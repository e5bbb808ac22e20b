/** When a resource counts as busy or overloaded, and how to say it. */

import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { type Resource, resourceNames } from './resource';

export interface Overload {
  /** A component, or the node, machine or domain that is busier than the rest of it. */
  readonly scope: string;
  readonly resource: Resource;
  /** Share of what the nodes that are left have together. */
  readonly at: number;
}

/** Above this share requests queue, whatever it is that is busy. */
export const busyShare = 0.8;

const needs = tr('{scope} needs {at} of its {resource}');

/** The resource that is furthest beyond its capacity; nothing where the rest carries the load. */
export function overloadOf({
  overloaded,
}: {
  readonly overloaded: readonly Overload[];
}): Overload | undefined {
  return overloaded.find(({ at }) => at > 1);
}

/** `TiDB needs 112.5 % of its CPU`. */
export function overloadMessage({ scope, resource, at }: Overload): Message {
  return message(needs, {
    scope: roleName(scope),
    resource: message(resourceNames[resource]),
    at: printShare(at),
  });
}

/** Returns the resources that are at least busy, the busiest first. */
export function busiestFirst(load: readonly Overload[]): Overload[] {
  return load.filter(({ at }) => at >= busyShare).sort((a, b) => b.at - a.at);
}
