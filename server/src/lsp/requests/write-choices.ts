/** This module builds the menu choices for the built-in scenarios that write data. */
import { formatIn, type Language, sanitizeLine, tr } from '#core/base';
import { bulkLoad, missingKeyForWrites, tableNames, writeTitles } from '#core/generate';
import { type Cluster, clusterId, type Plan } from '#core/input';
import type { Run, ScenarioChoice } from '../../protocol/requests';
import { failureParts } from './failure-parts';

const messages = {
  peak: tr('This failure at peak load…'),
  needs: tr('needs {key} in the plan file'),
  allData: tr('All data'),
  evenly: tr('spread evenly'),
  table: tr('table'),
  noTables: tr('to load one table, set workload.tables in the plan file'),
  rate: tr('How fast? One replica with its indexes, before compression'),
  duration: tr('For how long?'),
};

/**
 * Returns the menu's choices for a year of growth, a bulk load and a failure at peak load. Each choice has `runs`,
 * which are its variants, such as one per table. If a choice needs a key that the plan lacks, its `detail` names that
 * key.
 */
export function choicesOfWriteScenarios(
  clusters: readonly Cluster[],
  planOf: (cluster: Cluster) => Plan | undefined,
  language: Language,
): ScenarioChoice[] {
  const format = formatIn(language);
  // Builds one variant. If there are several clusters, the variant also names its cluster.
  const variant = (cluster: Cluster, label: string, detail: string, run: Run) =>
    clusters.length === 1
      ? { label, detail, run }
      : { label, detail: `${clusterId(cluster)} · ${detail}`, run: { ...run, cluster: clusterId(cluster) } };
  // Returns the hint about a missing key, or an empty string if at least one cluster's plan has what is needed.
  const missingKeyHint = (scenarioKind: 'growth' | 'load') => {
    const [key, ...otherKeys] = clusters.map((cluster) => missingKeyForWrites(planOf(cluster), scenarioKind));
    return key === undefined || otherKeys.includes(undefined) ? '' : format(messages.needs, { key });
  };
  const bulkLoadVariants = clusters.flatMap((cluster) => [
    ...tableNames(planOf(cluster)).map((table) =>
      variant(cluster, sanitizeLine(table), format(messages.table), { operation: 'write', table }),
    ),
    variant(cluster, format(messages.allData), format(messages.evenly), { operation: 'write' }),
  ]);
  // Each cluster has the variant "All data", and one more for each table.
  const hasNoTables = bulkLoadVariants.length === clusters.length;
  return [
    {
      label: format(writeTitles.growth),
      detail: missingKeyHint('growth'),
      runs: clusters.map((cluster) => variant(cluster, cluster.name, 'TiKV', { operation: 'growth' })),
    },
    {
      label: `${format(writeTitles.bulkLoad)}…`,
      detail: hasNoTables ? format(messages.noTables) : '',
      runs: bulkLoadVariants,
      asks: [
        { key: 'rate', title: format(messages.rate), choices: [bulkLoad.rate, '5 MB/s', '100 MB/s'] },
        { key: 'duration', title: format(messages.duration), choices: [bulkLoad.duration, '8 h', '3 d'] },
      ],
    },
    {
      label: format(messages.peak),
      detail: missingKeyHint('load'),
      runs: clusters.flatMap((cluster) =>
        failureParts([cluster], language).map(({ path, label, detail }) =>
          variant(cluster, label, detail, { fail: path, writes: true }),
        ),
      ),
    },
  ];
}
