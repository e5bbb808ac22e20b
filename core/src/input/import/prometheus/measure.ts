/** Measures a cluster through Prometheus, and returns the results as values for the plan. */

import { groupBy } from '../../../base/collections/maps';
import { message } from '../../../base/messages/message';
import type { Inventory, Read } from '../inventory';
import { chooseCluster } from './clusters';
import { measureData } from './data';
import { measureLoad } from './load';
import { coresMetric, measureMachines, tidbNodes } from './machines';
import { measureMemory } from './memory';
import { messages } from './messages';
import { lastValue, type QuerySteps, valuesBy } from './query';
import { daySeconds, Survey } from './survey';

export interface MeasureOptions {
  readonly cluster: string | undefined;
  /** The number of days of history to query. */
  readonly days: number;
  /** The addresses of the stores, if PD was read. */
  readonly stores: readonly string[] | undefined;
  /** True if the TiDB servers are imported as nodes. PD does not list them. */
  readonly listsTidb: boolean;
}

/** About the year 5000, in seconds since 1970. A later time in a reply is invalid. */
const latestTime = 1e11;

/** Measures a cluster. Fails without current data or a unique cluster. A missing metric gives a warning and no value. */
export function* measureCluster({
  cluster: name,
  days,
  stores,
  listsTidb,
}: MeasureOptions): QuerySteps<NonNullable<Read>> {
  const cluster = yield* chooseCluster(name);
  if ('template' in cluster) return { ok: false, problem: cluster };
  const now = Math.floor(lastValue((yield { query: 'vector(time())' })[0]) ?? 0);
  if (now <= 0 || now > latestTime) return { ok: false, problem: message(messages.noData) };
  const survey = new Survey(cluster.labels, now - days * daySeconds, now);
  if (stores !== undefined) {
    const query = `count by (address) (${survey.select('pd_scheduler_store_status')})`;
    const known = [...valuesBy('address', yield { query, time: now }).keys()];
    const [address] = known;
    if (address !== undefined && !known.some((one) => stores.includes(one)))
      return { ok: false, problem: message(messages.otherCluster, { address }) };
  }
  yield* findReplicas(survey);
  const machines = yield* measureMachines(survey);
  yield* measureData(survey);
  yield* measureLoad(survey, machines);
  yield* measureMemory(survey);
  const nodes = listsTidb ? tidbNodes(survey, machines) : [];
  const { measured, warnings } = survey;
  const { namespace } = cluster;
  const names = {
    ...(cluster.name === undefined ? {} : { name: cluster.name }),
    ...(namespace === undefined ? {} : { namespace }),
  };
  return { ok: true, result: [{ measured, warnings, ...(nodes.length === 0 ? {} : { nodes, ...names }) }] };
}

/** Marks all measurements as partial after a partial reply. The mark is written to the plan, which outlives the warning. */
export function asPartial(part: Inventory, reason: string): Inventory {
  const { measured = [], warnings = [] } = part;
  return {
    ...part,
    measured: measured.map((one) => ({
      ...one,
      source: message(messages.partialSource, { source: one.source }),
    })),
    warnings: [message(messages.partial, { reason }), ...warnings],
  };
}

/** Finds the labels that distinguish duplicates of a series, and adds them to the labels that `survey` ignores. */
function* findReplicas(survey: Survey): QuerySteps<void> {
  const found = new Set<string>();
  // An instance has one series of each of these metrics, so any further series is a duplicate.
  for (const metric of Object.values(coresMetric)) {
    const all = yield { query: survey.select(metric), time: survey.now };
    for (const [first, ...copies] of groupBy(all, ({ labels }) => labels.instance).values()) {
      for (const { labels } of copies) {
        for (const name of Object.keys({ ...first.labels, ...labels }))
          if (labels[name] !== first.labels[name]) found.add(name);
      }
    }
  }
  // These names come from a reply and are inserted into queries, so accept only valid label names.
  const unusual = [...found].filter((name) => /^[a-z_]\w*$/i.test(name) && !survey.replicaLabels.has(name));
  for (const name of unusual) survey.replicaLabels.add(name);
  if (unusual.length > 0) survey.warn(messages.copies, { labels: unusual.join(', ') });
}
