/** Explains what a value of a plan means for its cluster, such as `1.5 TB in all copies`. */

import type { SizeFigures } from '../../answers/size/size';
import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Cluster } from '../../input/cluster/cluster';
import { sizeKeys } from '../../input/formats/plan/other-sizes';

/** The name of a figure in the result of the `size` command, and the phrase that presents the figure's value. */
type FigurePhrase = readonly [figure: string, phrase: Template];

const copies: FigurePhrase = ['storage.replicated', tr('{text} in all replicas')];
const onDisk: FigurePhrase = ['storage.provisioned', tr('{text} on the disks')];
const eachStore: FigurePhrase = ['storage.perStore', tr('{text} on each TiKV')];
const regions: FigurePhrase = ['regions.count', tr('{text} Regions')];
const usableSpace: FigurePhrase = [
  'storage.usable',
  tr('{text} of data before compression fit on the disks'),
];
const diskUse: FigurePhrase = ['tikv.diskUse', tr('{text} of TiKV’s disks used, including headroom')];
const tidbCount: FigurePhrase = ['tidb.count', tr('needs {text} TiDB')];
const tidbUse: FigurePhrase = ['tidb.use', tr('{text} of what the TiDB servers carry')];
const tikvUse: FigurePhrase = ['tikv.cpuUse', tr('{text} of TiKV’s cores used')];
const timestamps: FigurePhrase = ['pd.timestamps', tr('{text} timestamps from PD')];

/** The figures for each key of the plan's schema. A key without an entry uses the entry of its nearest parent key. */
const phrasesByKey: Readonly<Record<string, readonly FigurePhrase[]>> = {
  ...Object.fromEntries(sizeKeys.map((key) => [key, [copies, onDisk, eachStore, regions]])),
  'workload.qps': [tidbCount, tidbUse, tikvUse, timestamps],
  'workload.reads': [tidbUse, tikvUse],
  'workload.statements': [tidbUse, tikvUse],
  'workload.costPerQuery': [tidbUse, tikvUse],
  'workload.autocommit': [tidbUse, tikvUse],
  'observed.storeUsed': [onDisk, diskUse],
  'observed.otherFiles': [diskUse],
  'objectives.headroom': [usableSpace, diskUse],
  'hardware.default': [usableSpace, diskUse, tikvUse, tidbUse],
  'hardware.tikv': [usableSpace, diskUse, tikvUse],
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

/**
 * Returns hover paragraphs on a key of the plan. `key` is its path in the schema, such as `hosts.*`. `name` is the
 * key as the file spells it, such as a machine's address.
 */
export function planValueHover(
  { key, name }: { readonly key: string; readonly name: string },
  cluster: Cluster,
  sizeResult: SizeFigures,
  language: Language,
): string[] {
  const format = formatIn(language);
  if (key === 'hosts.*') {
    const instanceNames = cluster.instances
      .filter(({ host }) => host?.value === name)
      .map(({ role, id }) => `${role} ${id}`);
    return instanceNames.length === 0 ? [] : [format(messages.host, { what: instanceNames.join(', ') })];
  }
  if (key === 'workload') {
    return sizeResult.assumptions.length === 0
      ? []
      : [[format(messages.assumed), ...sizeResult.assumptions.map((text) => `- ${text}`)].join('\n')];
  }
  if (key === 'workload.growth') return sizeResult.growth.map(({ sentence }) => `${sentence}.`);
  const figureTexts = phrasesFor(key).flatMap(([figure, template]) => {
    const text = sizeResult.figures.find((candidate) => candidate.name === figure)?.text;
    return text === undefined ? [] : [format(template, { text })];
  });
  return figureTexts.length === 0
    ? []
    : [format(messages.here, { what: figureTexts.join(punctuation(language).clause) })];
}

function phrasesFor(key: string): readonly FigurePhrase[] {
  const phrases = phrasesByKey[key];
  const lastDot = key.lastIndexOf('.');
  return phrases ?? (lastDot < 0 ? [] : phrasesFor(key.slice(0, lastDot)));
}
