/** Says which roles have less memory than TiDB's documentation recommends for tests. This changes no mark. */

import { advisedShapeOf, databaseRoles, type SizedRole } from '../../../base/facts/hardware';
import { roleName } from '../../../base/facts/roles';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { printHardwareBytes } from '../../../base/units/print';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { leastShapes, sufficientShare } from '../../../model/capacity/limit/small-stores';
import { hasBucket } from '../../../model/results/bucket';
import { memoryOf } from '../../../model/sizing/hardware';

const messages = {
  one: tr(
    '{name} has {bytes} of memory, but the documentation recommends {test} even for tests, and {production} for production.',
  ),
  several: tr('TiDB recommends more memory even for tests: {roles}.'),
  role: tr('{test} for {name} (has {bytes})'),
};

/** The printed sizes of a role with too little memory: its smallest node's, and the two that are recommended. */
export type LittleMemory = Readonly<Record<'name' | 'bytes' | 'test' | 'production', string>>;

/** Returns the sizes if one of these nodes of a role has less memory than is recommended for tests. */
export function littleMemoryOf(nodes: readonly Instance[]): LittleMemory | undefined {
  const role: SizedRole | undefined = databaseRoles.find((one) => one === nodes[0]?.role);
  if (role === undefined) return undefined;
  const bytes = Math.min(...memoryOf(nodes).map((size) => size ?? Number.POSITIVE_INFINITY));
  if (bytes >= sufficientShare * leastShapes[role].memoryBytes) return undefined;
  return {
    name: roleName(role),
    bytes: printHardwareBytes(bytes),
    test: printHardwareBytes(leastShapes[role].memoryBytes),
    production: printHardwareBytes(advisedShapeOf(role, hasBucket(nodes)).memoryBytes),
  };
}

/** Returns one sentence on all roles among these nodes that have too little memory, or none. */
export function littleMemoryNotes({ instances }: Pick<Cluster, 'instances'>): Message[] {
  const roles = databaseRoles.flatMap(
    (role) => littleMemoryOf(instances.filter((one) => one.role === role)) ?? [],
  );
  if (roles.length <= 1) return roles.map((sizes) => message(messages.one, sizes));
  return [message(messages.several, { roles: listOf(roles.map((sizes) => message(messages.role, sizes))) })];
}
