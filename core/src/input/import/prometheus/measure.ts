/**
 * Measures a cluster through Prometheus, and returns the results as values for the plan. Each `yield` sends a query
 * to Prometheus and receives its series.
 */

import { groupBy } from '../../../base/collections/maps';
import { message } from '../../../base/messages/message';
import { daySeconds } from '../../../base/units/factors';
import { withDoubts } from '../doubts';
import type { Inventory, InventoryResult } from '../inventory';
import { chooseCluster } from './clusters';
import { measureData } from './data';
import { measureLoad } from './load';
import { addMeasuredNodes, coresMetric, measureMachines, tidbNodes } from './machines';
import { measureMemory } from './memory';
import { messages } from './messages';
import { lastValue, type QuerySteps, valuesBy } from './query';
import { Survey } from './survey';

export interface MeasureOptions {
  /** The name of the cluster, which is needed if Prometheus monitors several. */
  readonly cluster: string | undefined;
  /** The number of days of history to query. */
  readonly days: number;
  /** The addresses of the stores, if PD was read. They are used to check that Prometheus monitors the same cluster. */
  readonly stores: readonly string[] | undefined;
  /** True to import the TiDB servers from Prometheus as nodes. PD does not list them. */
  readonly listsTidb: boolean;
}

/** About the year 5000, in seconds since 1970. A later time in a reply is invalid. */
const maxValidTime = 1e11;

/**
 * Measures a cluster. Fails if Prometheus has no current data, or if no single cluster can be chosen. A missing
 * metric gives a warning and no value.
 */
export function* measureCluster({
  cluster: name,
  days,
  stores,
  listsTidb,
}: MeasureOptions): QuerySteps<NonNullable<InventoryResult>> {
  const cluster = yield* chooseCluster(name);
  // If no cluster can be chosen, the result is a message that says why. Only a message has a `template`.
  if ('template' in cluster) return { ok: false, problem: cluster };
  const now = Math.floor(lastValue((yield { query: 'vector(time())' })[0]) ?? 0);
  if (now <= 0 || now > maxValidTime) return { ok: false, problem: message(messages.noData) };
  const survey = new Survey(cluster.labels, now - days * daySeconds, now);
  if (stores !== undefined) {
    const query = `count by (address) (${survey.select('pd_scheduler_store_status')})`;
    const monitoredStores = [...valuesBy('address', yield { query, time: now }).keys()];
    const [address] = monitoredStores;
    if (address !== undefined && !monitoredStores.some((store) => stores.includes(store)))
      return { ok: false, problem: message(messages.otherCluster, { address }) };
  }
  yield* findReplicaLabels(survey);
  const machines = yield* measureMachines(survey);
  const history = yield* measureData(survey, machines);
  yield* measureLoad(survey, machines);
  addMeasuredNodes(survey, machines);
  yield* measureMemory(survey);
  const nodes = listsTidb ? tidbNodes(survey, machines) : [];
  const { measured, warnings } = survey;
  const { namespace } = cluster;
  const names = {
    ...(cluster.name === undefined ? {} : { name: cluster.name }),
    ...(namespace === undefined ? {} : { namespace }),
  };
  return {
    ok: true,
    result: [
      { measured, warnings, ...(history && { history }), ...(nodes.length === 0 ? {} : { nodes, ...names }) },
    ],
  };
}

/**
 * Flags all measurements as possibly too low, because Prometheus answered with only a part of its data. Besides a
 * warning, each value gets a doubt. That leaves out the server's reason, which would fill every line of the plan.
 */
export function asPartial(inventory: Inventory, reason: string): Inventory {
  const { measured = [], warnings = [], history } = inventory;
  const warning = message(messages.partial, { reason });
  return {
    ...inventory,
    measured: withDoubts(measured, [
      { keys: measured.map(({ key }) => key), text: message(messages.partialValue) },
    ]),
    // The import warns of a history's doubts, and also writes them beside the growth.
    ...(history ? { history: { ...history, doubts: [warning] } } : { warnings: [warning, ...warnings] }),
  };
}

/**
 * Finds the labels that distinguish duplicates of a series. Duplicates occur, for example, when several Prometheus
 * replicas scrape one instance. `survey` then ignores these labels, so that each instance counts once.
 */
function* findReplicaLabels(survey: Survey): QuerySteps<void> {
  const differingLabels = new Set<string>();
  // An instance has one series of each of these metrics, so any further series is a duplicate.
  for (const metric of Object.values(coresMetric)) {
    const series = yield { query: survey.select(metric), time: survey.now };
    for (const [first, ...duplicates] of groupBy(series, ({ labels }) => labels.instance).values()) {
      for (const { labels } of duplicates) {
        for (const name of Object.keys({ ...first.labels, ...labels }))
          if (labels[name] !== first.labels[name]) differingLabels.add(name);
      }
    }
  }
  // These names come from a reply and are inserted into queries, so accept only valid label names.
  const newLabels = [...differingLabels].filter(
    (name) => /^[a-z_]\w*$/i.test(name) && !survey.replicaLabels.has(name),
  );
  for (const name of newLabels) survey.replicaLabels.add(name);
  if (newLabels.length > 0) survey.warn(messages.duplicateSeries, { labels: newLabels.join(', ') });
}
