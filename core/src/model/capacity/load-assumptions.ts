/** Lists what an answer on overload assumes, and what it does not check. */

import type { SizedRole } from '../../base/facts/hardware';
import { type Message, message, tr } from '../../base/messages/message';
import type { Description } from '../description/describe';
import { roleOf, scopeName } from '../sizing/components';
import { knowsTiflashCpu } from '../sizing/tiflash/queries';
import { isHardLimit } from './hard-limits';
import { usualLoad } from './serving-load';

const messages = {
  shared: tr(
    'The plan’s load applies with all nodes up. TiKV’s reads go to the leaders, and its writes to all copies. TiDB and TiFlash nodes share queries in proportion to their size.',
  ),
  modelled: tr(
    'The CPU use of {scope} is estimated from the queries. To use a measured value, set observed.{key}Cpu in the plan.',
  ),
  unknown: tr('Overload is not checked for the CPU of {scopes}. To check it, set {keys} in the plan.'),
};

const roles = ['tidb', 'tikv', 'tiflash'] as const;

function knowsCpu(cluster: Description, role: SizedRole): boolean {
  // The writes alone are only a part of TiFlash's load.
  if (role === 'tiflash' && !knowsTiflashCpu(cluster.demand.subject.plan)) return false;
  return usualLoad(cluster).some(
    ({ component, resource }) => resource === 'cpu' && roleOf(component) === role,
  );
}

export function loadAssumptions(cluster: Description): Message[] {
  const observed = cluster.demand.subject.plan?.observed;
  const modelled = roles.filter((role) => knowsCpu(cluster, role) && observed?.[`${role}Cpu`] === undefined);
  return [
    ...(usualLoad(cluster).some(isHardLimit) ? [message(messages.shared)] : []),
    ...modelled.map((role) => message(messages.modelled, { scope: scopeName(role), key: role })),
    ...uncheckedLoad(cluster),
  ];
}

/** Returns the components whose CPU use is unknown. */
export function cpuUnchecked(cluster: Description): SizedRole[] {
  const isThere = {
    tidb: !cluster.demand.subject.isTikvAlone,
    tikv: true,
    tiflash: cluster.nodes.some(({ role }) => role === 'tiflash'),
  };
  return roles.filter((role) => isThere[role] && !knowsCpu(cluster, role));
}

/** Returns a message that names the components whose CPU use is unknown, if there are any. */
export function uncheckedLoad(cluster: Description): Message[] {
  const open = cpuUnchecked(cluster);
  const keys = open
    .map((role) => (role === 'tiflash' ? 'workload.analytics' : `observed.${role}Cpu`))
    .join(', ');
  return open.length === 0
    ? []
    : [message(messages.unknown, { scopes: open.map(scopeName).join(', '), keys })];
}
