/** What a value of a plan comes to in the cluster at hand: `1.5 TB in all copies`. */

import { type Language, message, render, type Template } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { SizeResult } from '../../model/results/size-result';

/** A figure of `size`, and what it says of the value. */
type Part = readonly [figure: string, said: Template];

const copies: Part = ['storage.replicated', { en: '{text} in all copies', 'zh-cn': '全部副本共 {text}' }];
const onDisk: Part = ['storage.provisioned', { en: '{text} on the disks', 'zh-cn': '占用磁盘 {text}' }];
const eachStore: Part = ['storage.perStore', { en: '{text} on each TiKV', 'zh-cn': '每个 TiKV {text}' }];
const regions: Part = ['regions.count', { en: '{text} Regions', 'zh-cn': '{text} 个 Region' }];
const fits: Part = [
  'storage.usable',
  { en: '{text} of data fit on the disks', 'zh-cn': '磁盘可容纳 {text} 数据' },
];
const diskUse: Part = [
  'tikv.diskUse',
  { en: '{text} of TiKV’s disks used, headroom counted', 'zh-cn': 'TiKV 磁盘使用率 {text}（计入预留）' },
];
const tidbCount: Part = ['tidb.count', { en: 'needs {text} TiDB', 'zh-cn': '需要 {text} 个 TiDB' }];
const tidbUse: Part = [
  'tidb.use',
  { en: '{text} of what the TiDB servers carry', 'zh-cn': '已达 TiDB 能力的 {text}' },
];
const tikvUse: Part = [
  'tikv.cpuUse',
  { en: '{text} of TiKV’s cores used', 'zh-cn': 'TiKV CPU 使用率 {text}' },
];
const timestamps: Part = ['pd.timestamps', { en: '{text} timestamps from PD', 'zh-cn': 'PD 时间戳 {text}' }];
const cost: Part = ['total.cost', { en: '{text} for all nodes', 'zh-cn': '全部节点 {text}' }];

/** By key as the rows of a plan have it; a section speaks for the keys below it that are not here. */
const parts: Readonly<Record<string, readonly Part[]>> = {
  'workload.data': [copies, onDisk, eachStore, regions],
  'workload.innodbSize': [copies, onDisk, eachStore, regions],
  'workload.exportSize': [copies, onDisk, eachStore, regions],
  'workload.sizeOnDisk': [copies, onDisk, eachStore, regions],
  'workload.qps': [tidbCount, tidbUse, tikvUse, timestamps],
  'workload.reads': [tidbUse, tikvUse],
  'workload.statements': [tidbUse, tikvUse],
  'workload.costPerQuery': [tidbUse, tikvUse],
  'workload.autocommit': [tidbUse, tikvUse],
  'observed.storeUsed': [onDisk, diskUse],
  'objectives.headroom': [fits, diskUse],
  'hardware.default': [fits, diskUse, tikvUse, tidbUse],
  'hardware.tikv': [fits, diskUse, tikvUse],
  'hardware.tidb': [tidbUse],
  'workload.qpsGrowth': [tidbCount],
  'observed.tidbCpu': [tidbCount, tidbUse],
  'observed.tikvCpu': [tikvUse],
  'objectives.restore': [['restore.time', { en: 'a restore takes {text}', 'zh-cn': '恢复需 {text}' }]],
  backups: [
    ['backup.storage', { en: '{text} of backups', 'zh-cn': '备份共 {text}' }],
    ['backup.time', { en: 'a backup takes {text}', 'zh-cn': '一次备份需 {text}' }],
  ],
  prices: [cost],
};

const messages = {
  here: { en: 'Here: {what}.', 'zh-cn': '在此集群中：{what}。' },
  host: { en: 'Runs {what}.', 'zh-cn': '运行 {what}。' },
  assumed: { en: 'Unknown, and therefore assumed:', 'zh-cn': '以下内容文件中未说明，按假设处理：' },
} satisfies Readonly<Record<string, Template>>;

/** Paragraphs on a key of the plan of this cluster. `key`: `hosts.*`; `name`: the key as it stands there. */
export function planHere(
  { key, name }: { readonly key: string; readonly name: string },
  cluster: Cluster,
  size: SizeResult,
  language: Language,
): string[] {
  const format = (template: Template, what = '') => render(message(template, { what }), language);
  if (key === 'hosts.*') {
    const here = cluster.instances
      .filter(({ host }) => host?.value === name)
      .map(({ role, id }) => `${role} ${id}`);
    return here.length === 0 ? [] : [format(messages.host, here.join(', '))];
  }
  if (key === 'workload') {
    return size.assumptions.length === 0
      ? []
      : [[format(messages.assumed), ...size.assumptions.map((one) => `- ${one}`)].join('\n')];
  }
  if (key === 'workload.growth') return size.growth.map(({ sentence }) => `${sentence}.`);
  const figures = partsOf(key).flatMap(([figure, template]) => {
    const text = size.figures.find((one) => one.name === figure)?.text;
    return text === undefined ? [] : [render(message(template, { text }), language)];
  });
  return figures.length === 0 ? [] : [format(messages.here, figures.join(language === 'en' ? ', ' : '，'))];
}

function partsOf(key: string): readonly Part[] {
  const own = parts[key];
  const end = key.lastIndexOf('.');
  return own ?? (end < 0 ? [] : partsOf(key.slice(0, end)));
}
