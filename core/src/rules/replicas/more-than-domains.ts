import { spareMembers } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import { isolationIndex, placedByLabels } from '../labels/levels';
import { copiesInOne, survivesOne, topLevel } from '../locations';
import { related } from '../messages';
import type { Rule } from '../rule';

export const moreThanDomains: Rule = {
  code: 'replicas/more-than-domains',
  severity: 'information',
  title: tr('More replicas than places at the top level'),
  check: function* (cluster, context) {
    if (!placedByLabels(cluster, context)) return;
    const { maxReplicas } = cluster.replication;
    const { levels, domains } = context.locations;
    const top = topLevel(context.locations);
    const level = top === undefined ? undefined : levels[top];
    if (top === undefined || level === undefined || maxReplicas.at === undefined) return;
    const replicas = maxReplicas.value;
    const count = domains(top).length;
    const held = copiesInOne(domains(top), replicas);
    if (count >= replicas || !survivesOne(domains(top), replicas) || context.tikv.length < replicas) return;
    if (isolationIndex(cluster, context) === top) return;
    yield {
      at: maxReplicas.at,
      template: spareMembers(replicas) > held ? messages.room : messages.exact,
      args: { replicas, count, level: level.name, held },
      related: [related(level.at, tr('The top level.'))],
    };
  },
};

const messages = {
  exact: tr(
    'With {replicas} replicas in {count} {level}s, one {level} holds up to {held} copies of a Region. Any one {level} may fail. Regions lose their quorum if a machine elsewhere fails with it.',
  ),
  room: tr(
    'With {replicas} replicas in {count} {level}s, one {level} holds up to {held} copies of a Region. Any one {level} may fail. Regions can lose their quorum if two fail.',
  ),
};
