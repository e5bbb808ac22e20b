/** Lists the assumptions behind the check for overloaded nodes, and the loads that the check leaves out. */

import type { SizedRole } from '../../base/facts/hardware';
import { type Message, message, tr } from '../../base/messages/message';
import type { Description } from '../description/describe';
import { roleOf, scopeName } from '../sizing/components';
import { quotaNoteOf } from '../sizing/measured/request-quota';
import { knowsTiflashCpu } from '../sizing/tiflash/queries';
import { isHardLimit } from './hard-limits';
import { usagesWithAllNodes } from './serving-load';

const messages = {
  loadDivision: tr(
    'The load in the plan file applies with all nodes up. TiKV’s reads go to the leaders, and its writes to all replicas. TiDB and TiFlash nodes share queries in proportion to their size.',
  ),
  cpuEstimated: tr(
    'The CPU use of {scope} is estimated from the queries. To use a measured value, set observed.{key}Cpu in the plan file.',
  ),
  cpuUnchecked: tr(
    'Overload is not checked for the CPU of {scopes}. To check it, set {keys} in the plan file.',
  ),
};

const roles = ['tidb', 'tikv', 'tiflash'] as const;

function knowsCpu(described: Description, role: SizedRole): boolean {
  // Without a figure for TiFlash's queries, only the CPU for its writes is known, which is not enough to judge it.
  if (role === 'tiflash' && !knowsTiflashCpu(described.demand.subject.plan)) return false;
  return usagesWithAllNodes(described).some(
    ({ component, resource }) => resource === 'cpu' && roleOf(component) === role,
  );
}

export function loadAssumptions(described: Description): Message[] {
  const observed = described.demand.subject.plan?.observed;
  const quota = quotaNoteOf(described.demand.subject);
  const estimatedRoles = roles.filter(
    (role) => knowsCpu(described, role) && observed?.[`${role}Cpu`] === undefined,
  );
  return [
    ...(usagesWithAllNodes(described).some(isHardLimit) ? [message(messages.loadDivision)] : []),
    ...estimatedRoles.map((role) => message(messages.cpuEstimated, { scope: scopeName(role), key: role })),
    ...(quota && knowsCpu(described, 'tikv') ? [quota.sentence] : []),
    ...uncheckedLoad(described),
  ];
}

/** Returns the roles of the cluster whose CPU use is unknown. */
export function rolesWithUnknownCpu(described: Description): SizedRole[] {
  const isDeployed = {
    tidb: !described.demand.subject.isTikvAlone,
    tikv: true,
    tiflash: described.nodes.some(({ role }) => role === 'tiflash'),
  };
  return roles.filter((role) => isDeployed[role] && !knowsCpu(described, role));
}

/** Returns a message that names the roles whose CPU use is unknown, if there are any. */
export function uncheckedLoad(described: Description): Message[] {
  const uncheckedRoles = rolesWithUnknownCpu(described);
  const planKeys = uncheckedRoles
    .map((role) => (role === 'tiflash' ? 'workload.analytics' : `observed.${role}Cpu`))
    .join(', ');
  return uncheckedRoles.length === 0
    ? []
    : [message(messages.cpuUnchecked, { scopes: uncheckedRoles.map(scopeName).join(', '), keys: planKeys })];
}
