/** What the imported files do not say, and how to get it. */

import type { Role } from '../../base/facts/roles';
import type { Template } from '../../base/messages/message';
import { factSources } from '../../model/description/facts';
import { type Found, isGone } from './merge';
import { missingPolicies } from './policies-file';
import { hasSetting } from './replication';

export interface Missing {
  readonly what: Template;
  readonly how: Template;
  /** It gives what is missing. */
  readonly command: string;
}

const importing = (command: string): Omit<Missing, 'what'> => ({
  how: { en: `Import the output of \`${command}\` too.`, 'zh-cn': `请一并导入 \`${command}\` 的输出。` },
  command,
});
const view = (name: string) => importing(`SELECT * FROM information_schema.${name}`);

const all = {
  nodes: {
    what: { en: 'The nodes of a cluster', 'zh-cn': '集群的节点' },
    how: {
      en: '`regionwise design` finds a cluster for the plan.',
      'zh-cn': '可用 `regionwise design` 为此规划设计集群。',
    },
    command: 'regionwise design topology.plan.yaml',
  },
  servers: {
    what: { en: 'The PD members or the TiDB servers', 'zh-cn': 'PD 成员或 TiDB server' },
    ...view('cluster_info'),
  },
  version: { what: { en: 'The version of TiDB', 'zh-cn': 'TiDB 的版本' }, ...view('cluster_info') },
  machines: {
    what: { en: 'The Nodes that the Pods run on', 'zh-cn': 'Pod 所在的 Node' },
    ...importing('kubectl get pods -o wide'),
  },
  zones: {
    what: { en: 'The zones of the Nodes', 'zh-cn': 'Node 所在的可用区' },
    ...importing('kubectl get nodes --show-labels'),
  },
  stores: {
    what: { en: 'The labels, state and fill of the stores', 'zh-cn': 'store 的标签、状态与磁盘使用情况' },
    ...importing('pd-ctl store'),
  },
  config: {
    what: { en: 'PD’s location-labels and max-replicas', 'zh-cn': 'PD 的 location-labels 与 max-replicas' },
    ...importing('pd-ctl config show all'),
  },
  rules: {
    what: { en: 'The placement rules that give TiFlash its Regions', 'zh-cn': 'TiFlash 副本对应的放置规则' },
    ...importing(factSources.rules),
  },
  hardware: {
    what: { en: 'The cores and memory of the machines', 'zh-cn': '机器的核数与内存' },
    ...view('cluster_hardware'),
  },
  sizes: { what: { en: 'The rows and sizes of the tables', 'zh-cn': '表的行数与大小' }, ...view('tables') },
  keys: {
    what: { en: 'The keys and indexes of the tables', 'zh-cn': '表的主键与索引' },
    ...importing('mysqldump --no-data'),
  },
  queries: {
    what: { en: 'The QPS and the growth', 'zh-cn': 'QPS 与数据增长' },
    how: {
      en: 'Set workload.qps and workload.growth in the plan.',
      'zh-cn': '请在规划文件中填写 workload.qps 和 workload.growth。',
    },
    command: 'regionwise import --prometheus http://PROMETHEUS:9090 --output . --update',
  },
} satisfies Record<string, Missing>;

/** The most important first. */
export function missingIn(found: Found): Missing[] {
  const { nodes: listed, tables, dumps, measured, version, namespace, hasTiflashRules, schema } = found;
  const nodes = listed.filter((node) => !isGone(node));
  const hasNodes = nodes.length > 0;
  const has = (role: Role) => nodes.some(({ component }) => component === role);
  const isMeasured = (key: RegExp) => measured.some((one) => key.test(one.key));
  const hasStores = dumps.some(({ kind }) => kind === 'stores');
  const pods =
    namespace === undefined
      ? []
      : nodes.filter(({ component }) => component === 'pd' || component === 'tikv');
  const hasZone = ({ labels = {} }: (typeof nodes)[number]) =>
    Object.keys(labels).some((key) => /zone$/.test(key));
  const lacks: Record<keyof typeof all, boolean> = {
    nodes: !hasNodes,
    servers: hasNodes && !(has('pd') && has('tidb')),
    version: hasNodes && version === undefined,
    machines: pods.some(({ machine }) => machine === undefined),
    zones: pods.some((pod) => !hasZone(pod)),
    stores: hasNodes && !hasStores,
    config: hasNodes && !(hasSetting(found, 'max-replicas') && hasSetting(found, 'location-labels')),
    rules: hasTiflashRules && !dumps.some(({ kind }) => kind === 'rules'),
    hardware:
      nodes.some(({ component, cores }) => component === 'tikv' && cores === undefined) &&
      !isMeasured(/^hardware\.tikv\.cpu$/),
    sizes: tables.length > 0 && tables.every(({ rows, dataBytes }) => (rows ?? dataBytes) === undefined),
    keys: tables.length > 0 && tables.every(({ indexes }) => indexes === undefined),
    queries: !isMeasured(/qps$/),
  };
  const lacking = new Set(Object.entries(lacks).flatMap(([key, does]) => (does ? key : [])));
  return [
    ...missingPolicies(schema, dumps),
    ...Object.entries(all).flatMap(([key, missing]) => (lacking.has(key) ? missing : [])),
  ];
}
