/** A first plan for a cluster that has none, made from the cluster itself. */

import { databaseRoles } from '../../base/facts/hardware';
import type { Role } from '../../base/facts/roles';
import { type Arguments, type Language, message, render, type Template } from '../../base/messages/message';
import { flowText, stringText } from '../../base/text/edit/render';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { unnamedZoneSpread } from '../../input/formats/operator/domains';
import { advisedMachine } from '../../input/formats/plan/advised-machine';
import { zonesBySubnet } from '../../rules/labels/subnet-zones';
import { zoneLevel } from './zones';

const messages = {
  title: {
    en: 'Plan for the cluster in {topology}: its workload, objectives and hardware.',
    'zh-cn': '{topology} 中集群的规划：负载、目标与硬件。',
  },
  assumed: {
    en: 'To use a line, remove its leading # and replace the example with your value.',
    'zh-cn': '去掉行首的 # 并把示例改为实际值，即可启用该行。',
  },
  data: {
    en: 'with indexes, one copy, before compression',
    'zh-cn': '含索引，单副本，压缩前',
  },
  growth: { en: 'or an amount, such as 5 GB/day', 'zh-cn': '也可写数据量，如 5 GB/day' },
  qps: { en: 'peak QPS', 'zh-cn': '峰值每秒查询数' },
  survive: { en: 'any one {level} may fail', 'zh-cn': '任意 1 个 {level} 可以故障' },
  rto: { en: 'longest interruption after a failure', 'zh-cn': '故障后最长中断时间' },
  headroom: { en: 'of each disk stays free', 'zh-cn': '每块磁盘保留的余量' },
  hardware: {
    en: 'of one machine; if left out, the sizes in the TiDB documentation',
    'zh-cn': '单台机器；未填写时取 TiDB 文档的推荐配置',
  },
  count: { en: '{count} in the topology', 'zh-cn': '拓扑中有 {count} 个' },
  subnet: { en: 'from the stores in the same subnet: check it', 'zh-cn': '取自同一子网内的 TiKV，请核对' },
  sites: { en: 'the zones of your Nodes', 'zh-cn': 'Node 所在的可用区' },
  hosts: {
    en: 'where these machines are: they have no labels',
    'zh-cn': '以下机器没有标签，请填写其位置',
  },
} satisfies Readonly<Record<string, Template>>;

/** The text of a first plan. Workload, objectives and hardware are comments, so that no answer rests on made-up values. */
export function planDraft(cluster: Cluster, language: Language): string {
  const format = (template: Template, args: Arguments = {}) => render(message(template, args), language);
  const topology = cluster.path.split('/').at(-1) ?? cluster.path;
  const level = zoneLevel(cluster);
  const sections = [
    [`# ${format(messages.title, { topology })}`, `# ${format(messages.assumed)}`],
    [
      'workload:',
      `  # data: 500 GB # ${format(messages.data)}`,
      `  # growth: 20 %/year # ${format(messages.growth)}`,
      `  # qps: 5000 # ${format(messages.qps)}`,
    ],
    [
      'objectives:',
      `  # survive: ${stringText(level ?? 'host')} # ${format(messages.survive, { level: level ?? 'host' })}`,
      `  # rto: 1 min # ${format(messages.rto)}`,
      `  # headroom: 20 % # ${format(messages.headroom)}`,
    ],
    titled(`hardware: # ${format(messages.hardware)}`, hardwareLines(cluster, format)),
    titled(
      `hosts: # ${format(messages.hosts)}`,
      level === undefined ? [] : hostLines(cluster, level, format),
    ),
    cluster.kubernetes?.podSets.some(unnamedZoneSpread)
      ? [`# sites: [{ zone: zone-a }, { zone: zone-b }, { zone: zone-c }] # ${format(messages.sites)}`]
      : [],
  ];
  return `${sections.flat().join('\n')}\n`;
}

type Format = (template: Template, args?: Arguments) => string;

function titled(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

function hardwareLines(cluster: Cluster, format: Format): string[] {
  return databaseRoles.flatMap((role) => {
    const nodes = ofRole(cluster, role);
    const isTold = nodes.every(({ resources }) => resources.cpuCores !== undefined);
    if (nodes.length === 0 || isTold) return [];
    return [`  # ${role}: ${advisedMachine(role)} # ${format(messages.count, { count: nodes.length })}`];
  });
}

/** One line a machine, since each stands somewhere else. */
function hostLines(cluster: Cluster, level: string, format: Format): string[] {
  return [...zonesBySubnet(cluster, level)].flatMap(([host, zone]) =>
    zone === undefined
      ? []
      : `  ${stringText(host)}: ${flowText({ labels: { [level]: zone } })} # ${format(messages.subnet)}`,
  );
}

function ofRole({ instances }: Cluster, role: Role): readonly Instance[] {
  return instances.filter((instance) => instance.role === role);
}
