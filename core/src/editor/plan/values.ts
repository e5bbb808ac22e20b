/** Explains what a value of a plan means for its cluster, such as `1.5 TB in all copies`. */

import type { SizeFigures } from '../../answers/size/size';
import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Cluster } from '../../input/cluster/cluster';

/** The name of a figure of `size`, and the phrase that presents it. */
type Part = readonly [figure: string, said: Template];

const copies: Part = ['storage.replicated', tr('{text} in all copies')];
const onDisk: Part = ['storage.provisioned', tr('{text} on the disks')];
const eachStore: Part = ['storage.perStore', tr('{text} on each TiKV')];
const regions: Part = ['regions.count', tr('{text} Regions')];
const fits: Part = ['storage.usable', tr('{text} of data fit on the disks')];
const diskUse: Part = ['tikv.diskUse', tr('{text} of TiKV’s disks used, headroom counted')];
const tidbCount: Part = ['tidb.count', tr('needs {text} TiDB')];
const tidbUse: Part = ['tidb.use', tr('{text} of what the TiDB servers carry')];
const tikvUse: Part = ['tikv.cpuUse', tr('{text} of TiKV’s cores used')];
const timestamps: Part = ['pd.timestamps', tr('{text} timestamps from PD')];

/** The figures for each key of the plan's schema. A key without an entry uses that of its nearest parent. */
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
  'objectives.restore': [['restore.time', tr('a restore takes {text}')]],
  backups: [
    ['backup.storage', tr('{text} of backups')],
    ['backup.time', tr('a backup takes {text}')],
  ],
};

const messages = {
  here: tr('Here: {what}.'),
  host: tr('Runs {what}.'),
  assumed: tr('Unknown, and therefore assumed:'),
};

/** Returns hover paragraphs on a plan key. `key` is its schema path, such as `hosts.*`, and `name` is as written. */
export function planValueHover(
  { key, name }: { readonly key: string; readonly name: string },
  cluster: Cluster,
  size: SizeFigures,
  language: Language,
): string[] {
  const format = formatIn(language);
  if (key === 'hosts.*') {
    const here = cluster.instances
      .filter(({ host }) => host?.value === name)
      .map(({ role, id }) => `${role} ${id}`);
    return here.length === 0 ? [] : [format(messages.host, { what: here.join(', ') })];
  }
  if (key === 'workload') {
    return size.assumptions.length === 0
      ? []
      : [[format(messages.assumed), ...size.assumptions.map((one) => `- ${one}`)].join('\n')];
  }
  if (key === 'workload.growth') return size.growth.map(({ sentence }) => `${sentence}.`);
  const figures = partsOf(key).flatMap(([figure, template]) => {
    const text = size.figures.find((one) => one.name === figure)?.text;
    return text === undefined ? [] : [format(template, { text })];
  });
  return figures.length === 0
    ? []
    : [format(messages.here, { what: figures.join(punctuation(language).clause) })];
}

function partsOf(key: string): readonly Part[] {
  const own = parts[key];
  const end = key.lastIndexOf('.');
  return own ?? (end < 0 ? [] : partsOf(key.slice(0, end)));
}
