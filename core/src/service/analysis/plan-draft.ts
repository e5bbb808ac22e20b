/** A first plan for a cluster that has none, made from the cluster itself. */

import { usableBytes } from '../../answers/size/usable';
import { sizedRoles } from '../../base/facts/hardware';
import type { Role } from '../../base/facts/roles';
import { type Arguments, type Language, message, render, type Template } from '../../base/messages/message';
import { stringText } from '../../base/text/render';
import { printBytes } from '../../base/units/print';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { standings } from '../../input/cluster/location';
import { advisedMachine } from '../../input/formats/plan/advised-machine';
import { levelPattern } from '../../input/formats/plan/keys/goals';
import { describeCluster } from '../../model/description/describe';
import { domainsOf } from '../../model/sizing/domains';

const said = {
  title: {
    en: 'Plan for the cluster in {topology}: its workload, objectives and hardware.',
    'zh-cn': '{topology} 中集群的规划：负载、目标与硬件。',
  },
  assumed: {
    en: 'The values are assumptions: replace them with yours. Remove a leading # to use that line.',
    'zh-cn': '以下数值均为假设，请改为实际值。去掉行首的 # 即可启用该行。',
  },
  data: { en: 'with indexes, one copy, before compression', 'zh-cn': '含索引，单副本，压缩前' },
  growth: { en: 'or an amount, such as 5 GB/day', 'zh-cn': '也可写数据量，如 5 GB/day' },
  qps: { en: 'queries a second at the peak', 'zh-cn': '峰值每秒查询数' },
  survive: { en: 'any one {level} may fail', 'zh-cn': '任意 1 个 {level} 可以故障' },
  cannot: { en: 'not yet: the loss of one interrupts service', 'zh-cn': '目前做不到：1 台故障会中断服务' },
  rto: { en: 'longest interruption after a failure', 'zh-cn': '故障后最长中断时间' },
  headroom: { en: 'of each disk stays free', 'zh-cn': '每块磁盘保留的余量' },
  hardware: {
    en: 'of one machine; if left out, the sizes in the TiDB documentation',
    'zh-cn': '单台机器；未填写时取 TiDB 文档的推荐配置',
  },
  count: { en: '{count} in the topology', 'zh-cn': '拓扑中有 {count} 个' },
  hosts: {
    en: 'where these machines are: they have no labels',
    'zh-cn': '以下机器没有标签，请填写其位置',
  },
} satisfies Readonly<Record<string, Template>>;

const names: Readonly<Partial<Record<Role, string>>> = {
  pd: 'PD',
  tidb: 'TiDB',
  tikv: 'TiKV',
  tiflash: 'TiFlash',
  tiproxy: 'TiProxy',
};

const assumedDataBytes = 500e9;

/** Processes without labels of their own, whose place decides what the cluster serves through. */
const unlabelled: readonly Role[] = ['pd', 'tidb', 'tiproxy'];

/** The text of a plan that `check` has nothing to say of. Hardware that nobody has told stands in comments. */
export function planDraft(cluster: Cluster, language: Language): string {
  const say = (template: Template, args: Arguments = {}) => render(message(template, args), language);
  const topology = cluster.path.split('/').at(-1) ?? cluster.path;
  const data = dataText(cluster);
  const sections = [
    [`# ${say(said.title, { topology })}`, `# ${say(said.assumed)}`],
    [
      'workload:',
      `  ${data} # ${say(said.data)}`,
      `  ${data.startsWith('#') ? '# ' : ''}growth: 20 %/year # ${say(said.growth)}`,
      `  qps: 5000 # ${say(said.qps)}`,
    ],
    [
      'objectives:',
      surviveLine(cluster, say),
      `  rto: 1 min # ${say(said.rto)}`,
      `  headroom: 20 % # ${say(said.headroom)}`,
    ],
    titled(`hardware: # ${say(said.hardware)}`, hardwareLines(cluster, say)),
    titled(`hosts: # ${say(said.hosts)}`, hostLines(cluster)),
  ];
  return `${sections.flat().join('\n')}\n`;
}

type Say = (template: Template, args?: Arguments) => string;

function titled(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

/** What nobody knows yet: half of what fits on the disks, where the topology tells their size, and no large amount. */
function dataText(cluster: Cluster): string {
  const described = describeCluster(cluster);
  const { sheet } = described.demand;
  const fits =
    usableBytes(described, sheet, sheet.value('usable_share')?.mid ?? 0)?.mid ?? Number.POSITIVE_INFINITY;
  const bytes = Math.min(assumedDataBytes, Number((fits / 2).toPrecision(1)));
  return bytes < 1e9 ? `# data: ${printBytes(assumedDataBytes)}` : `data: ${printBytes(bytes)}`;
}

/** The widest failure that the cluster is built for; a wish that it misses would be an error at once. */
function surviveLine(cluster: Cluster, say: Say): string {
  const servers = new Set(ofRole(cluster, 'tidb').map(({ host, id }) => host?.value ?? id));
  const { level: label, domains } = domainsOf(cluster, 'host');
  // Without a label for machines PD may put two copies on one that has several stores.
  const isApart = label !== undefined || domains.every(({ machines }) => machines.flat().length === 1);
  if (servers.size === 1 || domains.length < 3 || !isApart) return `  # survive: host # ${say(said.cannot)}`;
  const level =
    cluster.replication.locationLabels.value.find((name) => isSpreadOver(cluster, name)) ?? 'host';
  return `  survive: ${stringText(level)} # ${say(said.survive, { level })}`;
}

/** Three places or more for the stores, the TiDB servers not all in one, nor most of PD's members. */
function isSpreadOver(cluster: Cluster, name: string): boolean {
  if (isMachineLevel(name) || !levelPattern.test(name)) return false;
  const { level, domains } = domainsOf(cluster, name);
  if (level === undefined || domains.length < 3) return false;
  const where = standings(cluster);
  const mostInOne = (role: Role): number => {
    const places = ofRole(cluster, role).flatMap((node) => where.get(node)?.value(name) ?? []);
    return Math.max(0, ...places.map((place) => places.filter((other) => other === place).length));
  };
  const [servers, members] = [ofRole(cluster, 'tidb').length, ofRole(cluster, 'pd').length];
  return (
    (servers === 0 || mostInOne('tidb') < servers) && (members < 2 || mostInOne('pd') <= (members - 1) / 2)
  );
}

function hardwareLines(cluster: Cluster, say: Say): string[] {
  return sizedRoles.flatMap((role) => {
    const nodes = ofRole(cluster, role);
    const isTold = nodes.every(({ resources }) => resources.cpuCores !== undefined);
    if (nodes.length === 0 || isTold) return [];
    return [`  # ${role}: ${advisedMachine(role)} # ${say(said.count, { count: nodes.length })}`];
  });
}

/** One line a machine, since each stands somewhere else. */
function hostLines(cluster: Cluster): string[] {
  const [level] = cluster.replication.locationLabels.value;
  if (level === undefined || isMachineLevel(level)) return [];
  const where = standings(cluster);
  const byHost = new Map<string, Set<string>>();
  for (const instance of cluster.instances) {
    const { role, host } = instance;
    if (host === undefined || !unlabelled.includes(role)) continue;
    if (where.get(instance)?.value(level) !== undefined) continue;
    byHost.set(host.value, (byHost.get(host.value) ?? new Set()).add(names[role] ?? role));
  }
  return [...byHost].map(
    ([host, held]) =>
      `  # ${stringText(host)}: { labels: { ${stringText(level)}: } } # ${[...held].join(', ')}`,
  );
}

function ofRole({ instances }: Cluster, role: Role): readonly Instance[] {
  return instances.filter((instance) => instance.role === role);
}
