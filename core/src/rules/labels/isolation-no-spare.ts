import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { isolationIndex, placedByLabels } from './levels';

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
    };
  },
};
