import { copiesInOne } from '../../answers/judge/by-counts';
import { spareMembers } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import { isolationIndex, survivedLevel } from '../labels/levels';
import { related } from '../messages';
import type { Rule } from '../rule';

export const moreThanDomains: Rule = {
  code: 'replicas/more-than-domains',
  severity: 'information',
  title: tr('More replicas than top-level failure domains'),
  check: function* (cluster, context) {
    const level = survivedLevel(cluster, context);
    const { at, value: replicas } = cluster.replication.maxReplicas;
    if (level === undefined || at === undefined || isolationIndex(cluster, context) === level.index) return;
    const count = level.domains.length;
    if (count >= replicas || context.tikv.length < replicas) return;
    const held = copiesInOne(level.domains, replicas);
    yield {
      at,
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
