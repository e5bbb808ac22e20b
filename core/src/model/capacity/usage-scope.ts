import type { Component } from '../results/size-result';
import { roleOf } from '../sizing/components';
import { isAssumedDomain } from './assumed-domains';
import { pathOf } from './fleet';
import type { PoolInUse } from './pool-rows';

/** Names where the peak is: the largest scope (role, domain, machine or node) that contains only the busiest nodes. */
export function scopeOf(
  component: Component,
  { group, pool, users }: PoolInUse,
  busiest: readonly PoolInUse[],
  rows: readonly PoolInUse[],
): string {
  const node = group.machines[0]?.[users[0]?.index ?? 0];
  const isSharedMachine =
    pool.foreign > 0 ||
    users.some((share) => share.component !== component && share.component !== 'pd') ||
    (pool.resource === 'memory' && users.length > 1);
  if (node === undefined) return roleOf(component);
  if (component === 'pd' && !(isSharedMachine && pool.resource === 'memory')) return 'pd';
  if (isSharedMachine) return `machine=${node.machineName}`;
  if (busiest.length === rows.length) return roleOf(component);
  const busy = new Set(busiest.flatMap((row) => row.users));
  const isLessBusy = (row: PoolInUse) =>
    row.users.some((share) => share.component === component && !busy.has(share));
  if (!rows.some(isLessBusy)) return roleOf(component);
  // Go from the widest level to the finest, until the busiest node's domain contains no less busy node.
  const domain: (readonly [string, string])[] = [];
  const isInDomain = (row: PoolInUse) =>
    domain.every((label) => row.group.location.get(label[0]) === label[1]);
  for (const label of group.location) {
    domain.push(label);
    if (!isAssumedDomain(label[1]) && !rows.some((row) => isInDomain(row) && isLessBusy(row)))
      return pathOf(domain);
  }
  return node.id;
}
