import { tr } from '../../base/messages/message';
import { byZone, exampleTopology, grid } from '../example';
import type { Rule } from '../rule';
import { isolationIndex, placedByLabels } from './levels';

const topology = (zones: number) =>
  exampleTopology({
    levels: 'zone',
    pdConfig: ['replication.isolation-level: zone'],
    tikv: grid(byZone, zones),
  });

export const isolationNoSpare: Rule = {
  code: 'labels/isolation-no-spare',
  severity: 'information',
  title: tr('As many places at the isolation level as replicas: the cluster cannot repair itself'),
  why: tr(
    'When one of the places is lost, the Regions still serve with the remaining copies, but PD has no place to restore the missing one: the `isolation-level` forbids a second copy in a place. The next failure then takes the quorum. This may be what you want, because nothing is copied either.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/schedule-replicas-by-topology-labels',
    'tikv/pd: pkg/schedule/filter/filters.go, isolationFilter',
  ],
  liveCheck: 'pd-ctl region check miss-peer',
  example: { bad: topology(3), good: topology(4) },
  check: function* (cluster, context) {
    const level = isolationIndex(cluster, context);
    if (level === undefined || !placedByLabels(cluster, context)) return;
    const { isolationLevel, maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    if (context.locations.domains(level).length !== replicas || isolationLevel.at === undefined) return;
    yield {
      at: isolationLevel.at,
      template: tr(
        '{replicas} replicas and {count} places by {level}: when one fails, Regions stay at {left} of {replicas} copies until it is back, because isolation-level allows no second copy in a {level}.',
      ),
      args: { count: replicas, level: isolationLevel.value, replicas, left: replicas - 1 },
    };
  },
};
