/** The messages of the built-in scenarios that write data. */
import { formatIn, type Language, sanitizeLine, tr } from '#core/base';
import { bulkLoad, missingKey, tableNames, writeTitles } from '#core/generate';
import { type Cluster, clusterId, type Plan } from '#core/input';
import type { Run, ScenarioChoice } from '../../protocol/requests';
import { failureParts } from './failure-parts';

const messages = {
  peak: tr('This failure at peak load…'),
  needs: tr('needs {key} in the plan'),
  allData: tr('All data'),
  evenly: tr('spread evenly'),
  table: tr('table'),
  noTables: tr('to load one table, set workload.tables in the plan'),
  rate: tr('How fast? One copy with its indexes, before compression'),
  duration: tr('For how long?'),
};

/** Returns the choices for a year of growth, a bulk load and a failure at peak load. A detail names a missing plan key. */
export function writeChoices(
  clusters: readonly Cluster[],
  planOf: (cluster: Cluster) => Plan | undefined,
  language: Language,
): ScenarioChoice[] {
  const format = formatIn(language);
  const offer = (cluster: Cluster, label: string, detail: string, run: Run) =>
    clusters.length === 1
      ? { label, detail, run }
      : { label, detail: `${clusterId(cluster)} · ${detail}`, run: { ...run, cluster: clusterId(cluster) } };
  const needs = (subject: 'growth' | 'load') => {
    const [key, ...others] = clusters.map((cluster) => missingKey(planOf(cluster), subject));
    return key === undefined || others.includes(undefined) ? '' : format(messages.needs, { key });
  };
  const loads = clusters.flatMap((cluster) => [
    ...tableNames(planOf(cluster)).map((table) =>
      offer(cluster, sanitizeLine(table), format(messages.table), { operation: 'write', table }),
    ),
    offer(cluster, format(messages.allData), format(messages.evenly), { operation: 'write' }),
  ]);
  return [
    {
      label: format(writeTitles.growth),
      detail: needs('growth'),
      runs: clusters.map((cluster) => offer(cluster, cluster.name, 'TiKV', { operation: 'growth' })),
    },
    {
      label: `${format(writeTitles.bulkLoad)}…`,
      detail: loads.length === clusters.length ? format(messages.noTables) : '',
      runs: loads,
      asks: [
        { key: 'rate', title: format(messages.rate), choices: [bulkLoad.rate, '5 MB/s', '100 MB/s'] },
        { key: 'duration', title: format(messages.duration), choices: [bulkLoad.duration, '8 h', '3 d'] },
      ],
    },
    {
      label: format(messages.peak),
      detail: needs('load'),
      runs: clusters.flatMap((cluster) =>
        failureParts([cluster], language).map(({ path, label, detail }) =>
          offer(cluster, label, detail, { fail: path, writes: true }),
        ),
      ),
    },
  ];
}
