/** The usual scenarios in which data is written. */
import { formatIn, type Language, sanitizeLine, type Template } from '#core/base';
import { bulkLoad, missingKey, tableNames, writeTitles } from '#core/generate';
import { type Cluster, clusterId, type Plan } from '#core/input';
import type { Run, ScenarioChoice } from '../../protocol/requests';
import { failureParts } from './failure-parts';

const messages = {
  peak: { en: 'This failure at peak load…', 'zh-cn': '峰值负载下的故障…' },
  needs: { en: 'needs {key} in the plan', 'zh-cn': '需要在规划文件中填写 {key}' },
  allData: { en: 'All data', 'zh-cn': '全部数据' },
  evenly: { en: 'spread evenly', 'zh-cn': '均匀写入' },
  table: { en: 'table', 'zh-cn': '表' },
  noTables: {
    en: 'to load one table, set workload.tables in the plan',
    'zh-cn': '如需导入单张表，请在规划文件中填写 workload.tables',
  },
  rate: {
    en: 'How fast? One copy with its indexes, before compression',
    'zh-cn': '写入速率是多少？按压缩前的单副本计，含索引',
  },
  duration: { en: 'For how long?', 'zh-cn': '持续多久？' },
} satisfies Record<string, Template>;

/** A year of growth, a bulk load and a failure at peak load. The detail of each names the key that the plan lacks. */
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
