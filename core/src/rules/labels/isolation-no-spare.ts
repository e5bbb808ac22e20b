import { machineMaker } from '../../answers/size/new-machines';
import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { addMachines } from '../../edits/add-nodes';
import { setReplication } from '../../edits/set-replication';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { describeCluster } from '../../model/description/describe';
import type { RuleContext } from '../context';
import { labelOf } from '../locations';
import { choiceFix, deferredFix } from '../messages';
import type { Fix, Rule } from '../rule';
import { isolationIndex, placedByLabels } from './levels';

const titles = {
  add: tr('Add a spare {level} with {count} TiKV'),
  lower: tr('Lower isolation-level to {value}, which allows two replicas in one {level}'),
};

/** Reports an isolation level that has exactly as many failure domains as there are replicas. */
export const isolationNoSpare: Rule = {
  code: 'labels/isolation-no-spare',
  severity: 'information',
  title: tr('No spare failure domain at the isolation level: the cluster cannot repair itself'),
  check: function* (cluster, context) {
    const level = isolationIndex(cluster, context);
    if (level === undefined || !placedByLabels(cluster, context)) return;
    const { isolationLevel, maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    if (context.locations.domains(level).length !== replicas || isolationLevel.at === undefined) return;
    yield {
      at: isolationLevel.at,
      template: tr(
        'There are {count} {level}s for {replicas} replicas, and isolation-level allows one replica in each. If one fails, Regions keep {left} of {replicas} replicas until it is back.',
      ),
      args: { count: replicas, level: isolationLevel.value, replicas, left: replicas - 1 },
      fixes: [spareDomainFix(cluster, context, level), ...lowerLevelFix(cluster, context, level)],
    };
  },
};

/** Returns the fix that adds a copy of the largest domain's stores, which can take the replicas of any domain. */
function spareDomainFix(cluster: Cluster, { locations, clusters, plan }: RuleContext, index: number): Fix {
  const level = cluster.replication.isolationLevel.value;
  const largest = locations.domains(index).reduce((a, b) => (b.stores.length > a.stores.length ? b : a));
  const stores = largest.stores.map(({ instance }) => instance);
  const makeEdits = () => {
    const described = describeCluster(cluster, plan);
    const usedAddresses = clusters.flatMap(({ instances }) =>
      instances.flatMap(({ host }) => host?.value ?? []),
    );
    const newMachine = machineMaker(described, { usedAddresses });
    // A new machine gets its host label from its placeholder address.
    const keys = locations.levels.flatMap(({ name }) => (isMachineLevel(name) ? [] : name));
    const machines = [...groupBy(stores, ({ host }) => host?.value ?? '').values()].map((own) => {
      const labelAt = (key: string) => (key === level ? 'spare' : (labelOf(own[0], key)?.value ?? ''));
      return newMachine('tikv', own, Object.fromEntries(keys.map((key) => [key, labelAt(key)])));
    });
    return addMachines(described, machines) ?? [];
  };
  return deferredFix(titles.add, makeEdits, { level, count: stores.length });
}

/** Returns the fix that isolates by the next level that has a spare domain, if there is one. */
function lowerLevelFix(cluster: Cluster, { locations }: RuleContext, index: number): Fix[] {
  const count = locations.domains(index).length;
  const finer = locations.levels.find((_, other) => locations.domains(other).length > count);
  if (finer === undefined) return [];
  const args = { value: finer.name, level: cluster.replication.isolationLevel.value };
  return choiceFix(titles.lower, args, setReplication(cluster, 'isolation-level', finer.name));
}
