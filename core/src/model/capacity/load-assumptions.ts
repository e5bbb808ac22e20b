/** What an answer on overload assumes, and what it leaves out. */

import type { SizedRole } from '../../base/facts/hardware';
import { type Message, message, type Template } from '../../base/messages/message';
import type { Description } from '../description/describe';
import { roleOf, scopeName } from '../sizing/components';
import { isHardLimit, usualLoad } from './serving-load';

const messages = {
  shared: {
    en: 'The plan’s load applies with all nodes up. TiKV’s reads go to the leaders, and its writes to all copies. TiDB and TiFlash nodes share queries in proportion to their size.',
    'zh-cn':
      '负载取自规划文件，对应全部节点在线时。TiKV 的读负载随 leader 分布，写负载随副本分布；TiDB 和 TiFlash 按各自的规格分担查询。',
  },
  modelled: {
    en: 'The CPU use of {scope} is estimated from the queries. To use a measured value, set observed.{key}Cpu in the plan.',
    'zh-cn': '{scope} 的 CPU 使用率按查询量估算。在规划文件中填写 observed.{key}Cpu 即可改用实测值。',
  },
  unknown: {
    en: 'Overload is not checked for the CPU of {scopes}. To check it, set {keys} in the plan.',
    'zh-cn': '未检查 {scopes} 的 CPU 是否过载。如需检查，请在规划文件中填写 {keys}。',
  },
} satisfies Record<string, Template>;

const roles = ['tidb', 'tikv', 'tiflash'] as const;

function knowsCpu(cluster: Description, role: SizedRole): boolean {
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

/** The components whose CPU use is not known. */
export function cpuUnchecked(cluster: Description): SizedRole[] {
  const hasTiflash = cluster.nodes.some(({ role }) => role === 'tiflash');
  return roles.filter((role) => (role !== 'tiflash' || hasTiflash) && !knowsCpu(cluster, role));
}

/** Names those components. */
export function uncheckedLoad(cluster: Description): Message[] {
  const open = cpuUnchecked(cluster);
  const keys = open.map((role) => `observed.${role}Cpu`).join(', ');
  return open.length === 0
    ? []
    : [message(messages.unknown, { scopes: open.map(scopeName).join(', '), keys })];
}
