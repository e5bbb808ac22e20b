/** A first plan for a cluster that has none, made from the cluster itself. */

import { safetyQuestion } from '../../answers/survive/question';
import { examiningSafety } from '../../answers/survive/survive';
import { sizedRoles } from '../../base/facts/hardware';
import type { Role } from '../../base/facts/roles';
import { type Arguments, type Language, message, render, type Template } from '../../base/messages/message';
import { toEnd } from '../../base/steps';
import { stringText } from '../../base/text/edit/render';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { standings } from '../../input/cluster/location';
import { unnamedZoneSpread } from '../../input/formats/operator/domains';
import { advisedMachine } from '../../input/formats/plan/advised-machine';
import { levelPattern } from '../../input/formats/plan/keys/goals';
import { describeCluster } from '../../model/description/describe';
import { domainsOf } from '../../model/sizing/domains';
import { zonesBySubnet } from '../../rules/labels/subnet-zones';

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
  cannot: { en: 'not yet: the loss of one interrupts service', 'zh-cn': '目前做不到：1 台故障会中断服务' },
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

/** The text of a first plan. Workload and hardware are left open, so that no answer rests on made-up numbers. */
export function planDraft(cluster: Cluster, language: Language): string {
  const format = (template: Template, args: Arguments = {}) => render(message(template, args), language);
  const topology = cluster.path.split('/').at(-1) ?? cluster.path;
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
      surviveLine(cluster, format),
      `  rto: 1 min # ${format(messages.rto)}`,
      `  headroom: 20 % # ${format(messages.headroom)}`,
    ],
    titled(`hardware: # ${format(messages.hardware)}`, hardwareLines(cluster, format)),
    titled(`hosts: # ${format(messages.hosts)}`, hostLines(cluster, format)),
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

/** The widest failure that the cluster is built for; a wish that it misses would be an error at once. */
function surviveLine(cluster: Cluster, format: Format): string {
  const described = describeCluster(cluster, undefined);
  const isMissed = (require: string) => {
    const asked = safetyQuestion(described, { require });
    return asked.ok && toEnd(examiningSafety(described, asked.result)).answer === 'unsafe';
  };
  if (isMissed('host')) return `  # survive: host # ${format(messages.cannot)}`;
  const levels = cluster.replication.locationLabels.value;
  const level = levels.find((name) => isSpreadOver(cluster, name) && !isMissed(name)) ?? 'host';
  return `  survive: ${stringText(level)} # ${format(messages.survive, { level })}`;
}

/** Three places or more for the stores, the TiDB servers not all in one, nor most of PD's members. */
function isSpreadOver(cluster: Cluster, name: string): boolean {
  if (isMachineLevel(name) || !levelPattern.test(name)) return false;
  const { level, domains } = domainsOf(cluster, name);
  if (level === undefined || domains.length < 3) return false;
  const where = standings(cluster);
  const guesses = zonesBySubnet(cluster, name);
  const mostInOne = (role: Role): number => {
    const places = ofRole(cluster, role).flatMap(
      (node) => where.get(node)?.value(name) ?? guesses.get(node.host?.value ?? '') ?? [],
    );
    return Math.max(0, ...places.map((place) => places.filter((other) => other === place).length));
  };
  const [servers, members] = [ofRole(cluster, 'tidb').length, ofRole(cluster, 'pd').length];
  return (
    (servers === 0 || mostInOne('tidb') < servers) && (members < 2 || mostInOne('pd') <= (members - 1) / 2)
  );
}

function hardwareLines(cluster: Cluster, format: Format): string[] {
  return sizedRoles.flatMap((role) => {
    const nodes = ofRole(cluster, role);
    const isTold = nodes.every(({ resources }) => resources.cpuCores !== undefined);
    if (nodes.length === 0 || isTold) return [];
    return [`  # ${role}: ${advisedMachine(role)} # ${format(messages.count, { count: nodes.length })}`];
  });
}

/** One line a machine, since each stands somewhere else. */
function hostLines(cluster: Cluster, format: Format): string[] {
  const levels = cluster.replication.locationLabels.value.filter((name) => !isMachineLevel(name));
  const level = levels.find((name) => domainsOf(cluster, name).level === name) ?? levels[0];
  if (level === undefined) return [];
  return [...zonesBySubnet(cluster, level)].map(([host, zone]) => {
    const start = `${stringText(host)}: { labels: { ${stringText(level)}:`;
    return zone === undefined
      ? `  # ${start} } }`
      : `  ${start} ${stringText(zone)} } } # ${format(messages.subnet)}`;
  });
}

function ofRole({ instances }: Cluster, role: Role): readonly Instance[] {
  return instances.filter((instance) => instance.role === role);
}
