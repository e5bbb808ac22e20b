import { tr } from '../../base/messages/message';
import { exampleTopology, grid } from '../example';
import { isolationIndex, placedByLabels } from '../labels/levels';
import { survivesOne, topLevel } from '../locations';
import { related } from '../messages';
import type { Rule } from '../rule';

const topology = (replicas: number) =>
  exampleTopology({
    pdConfig: [`replication.max-replicas: ${replicas}`, 'replication.location-labels: [zone, host]'],
    tikv: grid((zone, n) => `zone: z${zone}, host: h${n}`, 3, 2),
  });

export const moreThanDomains: Rule = {
  code: 'replicas/more-than-domains',
  severity: 'information',
  title: tr('More replicas than places at the top level'),
  why: tr(
    'Copies of a Region must share places at the top level; PD spreads them over the next level there. Any one place may fail, but not any two. After `max-store-down-time` (30 minutes) PD rebuilds the copies of a lost place in the others, which need the room.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/schedule-replicas-by-topology-labels'],
  liveCheck: 'regionwise survive topology.yaml',
  example: { bad: topology(5), good: topology(3) },
  check: function* (cluster, context) {
    if (!placedByLabels(cluster, context)) return;
    const { maxReplicas } = cluster.replication;
    const { levels, domains } = context.locations;
    const top = topLevel(context.locations);
    const level = top === undefined ? undefined : levels[top];
    if (top === undefined || level === undefined || maxReplicas.at === undefined) return;
    const replicas = maxReplicas.value;
    const count = domains(top).length;
    const held = Math.ceil(replicas / count);
    if (count >= replicas || !survivesOne(count, replicas) || context.tikv.length < replicas) return;
    if (isolationIndex(cluster, context) === top) return;
    yield {
      at: maxReplicas.at,
      template: Math.floor((replicas - 1) / 2) > held ? messages.room : messages.exact,
      args: { replicas, count, level: level.name, held },
      related: [related(level.at, tr('The top level.'))],
    };
  },
};

const messages = {
  exact: tr(
    '{replicas} replicas in {count} places by {level}: one place holds up to {held} copies of a Region. Any one place may fail; a place and one machine elsewhere, or two places, not without Regions that lose their quorum.',
  ),
  room: tr(
    '{replicas} replicas in {count} places by {level}: one place holds up to {held} copies of a Region. Any one place may fail, and no two for sure.',
  ),
};
