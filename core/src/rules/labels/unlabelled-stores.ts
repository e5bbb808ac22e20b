import { tr } from '../../base/messages/message';
import type { YamlNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting, isTiUP, sectionKey } from '../settings';
import { labellingOf } from './store-fixes';

export const unlabelledStores: Rule = {
  code: 'labels/unlabelled-stores',
  severity: 'error',
  title: tr('PD has location-labels, but no store has a label'),
  facts: ['storeLabels'],
  check: function* (cluster, context) {
    const [level] = context.locations.levels;
    if (!isTiUP(cluster) || level === undefined || context.tikv.length === 0) return;
    if (context.tikv.some((store) => store.labels.length > 0)) return;
    // `labels/not-a-map` reports labels that are written as a string.
    if (findSetting(cluster, context, 'tikv', 'server.labels').some(({ value }) => isNonEmptyScalar(value)))
      return;
    const hasIsolationLevel = cluster.replication.isolationLevel.value !== '';
    const machines = new Set(context.tikv.map((store) => store.host?.value));
    // It is an error with an isolation level, because PD then adds no copy, and also if stores share a machine.
    const isError = hasIsolationLevel || machines.size < context.tikv.length;
    yield {
      severity: isError ? 'error' : 'warning',
      at: level.at,
      args: { count: context.tikv.length },
      ...(hasLabelsInFile(cluster)
        ? { template: messages.notReloaded }
        : {
            template: hasIsolationLevel ? messages.withIsolationLevel : messages.unlabelled,
            related: [related(sectionKey(cluster, 'tikv'), messages.stores)],
            ...labellingOf(cluster, context, cluster.replication.locationLabels.value),
          }),
    };
  },
};

/**
 * Returns true if a dump is in use and the topology file sets labels on a TiKV. The caller has found no labels in the
 * dump, so PD does not know the file's labels yet.
 */
function hasLabelsInFile({ running }: Cluster): boolean {
  return running?.written.instances.some(({ role, labels }) => role === 'tikv' && labels.length > 0) === true;
}

function isNonEmptyScalar(node: YamlNode | undefined): boolean {
  const scalar = asScalar(node);
  return scalar !== undefined && scalar.text !== '';
}

const messages = {
  unlabelled: tr(
    'None of the {count} TiKV has a label, so location-labels isolates nothing. Set `server.labels` on each of them.',
  ),
  withIsolationLevel: tr(
    'None of the {count} TiKV has a label: with the isolation-level all of them count as one location, and PD adds no replica anywhere. Set `server.labels` on each of them.',
  ),
  notReloaded: tr(
    'PD does not know the labels that the {count} TiKV have in the file: until a restart tells it, location-labels isolates nothing. Run `tiup cluster reload` with `-R tikv`.',
  ),
  stores: tr('No TiKV here has labels.'),
};
