/** Explains what a value of a plan means for its cluster, such as `1.5 TB in all copies`. */

import type { SizeFigures } from '../../answers/size/size';
import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Cluster } from '../../input/cluster/cluster';
import { inheritedField } from '../../input/formats/plan/key-facts';

/** The phrase for each figure of `size` that a key names in `moves`. */
const phrases: Readonly<Record<string, Template>> = {
  'storage.replicated': tr('{text} in all replicas'),
  'storage.provisioned': tr('{text} on the disks'),
  'storage.perStore': tr('{text} on each TiKV'),
  'regions.count': tr('{text} Regions'),
  'storage.usable': tr('{text} of data before compression fit on the disks'),
  'tikv.diskUse': tr('{text} of TiKV’s disks used, including headroom'),
  'tidb.count': tr('needs {text} TiDB'),
  'tidb.use': tr('{text} of what the TiDB servers carry'),
  'tikv.cpuUse': tr('{text} of TiKV’s cores used'),
  'pd.timestamps': tr('{text} timestamps from PD'),
  'restore.time': tr('a restore takes {text}'),
  'backup.storage': tr('{text} of backups'),
  'backup.time': tr('a backup takes {text}'),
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
  const moved = inheritedField(key, 'moves') ?? [];
  if (moved.includes('growth')) return sizeResult.growth.map(({ sentence }) => `${sentence}.`);
  const figureTexts = moved.flatMap((figure) => {
    const text = sizeResult.figures.find(({ name }) => name === figure)?.text;
    return text === undefined || !phrases[figure] ? [] : [format(phrases[figure], { text })];
  });
  return figureTexts.length === 0
    ? []
    : [format(messages.here, { what: figureTexts.join(punctuation(language).clause) })];
}
