import { spareMembers } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import { isolationIndex, placedByLabels } from '../labels/levels';
import { survivesOne, topLevel } from '../locations';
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
    const held = Math.ceil(replicas / count);
    if (count >= replicas || !survivesOne(count, replicas) || context.tikv.length < replicas) return;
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
    '{replicas} replicas in {count} places by {level}: one place holds up to {held} copies of a Region. Any one place may fail; a place and one machine elsewhere, or two places, not without Regions that lose their quorum.',
  ),
  room: tr(
    '{replicas} replicas in {count} places by {level}: one place holds up to {held} copies of a Region. Any one place may fail, and no two for sure.',
  ),
};
