import { maxCopiesInOneDomain } from '../../answers/judge/by-counts';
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
    // `level` is the coarsest level that has several domains. It is undefined unless every Region keeps its quorum
    // after the loss of any one of these domains.
    const level = survivedLevel(cluster, context);
    const { at, value: replicas } = cluster.replication.maxReplicas;
    // Skip the level if it is PD's `isolation-level`. No domain then gets two copies, and the rule
    // `labels/isolation-domains` reports the missing copies.
    if (level === undefined || at === undefined || isolationIndex(cluster, context) === level.index) return;
    const domainCount = level.domains.length;
    if (domainCount >= replicas || context.tikv.length < replicas) return;
    const maxCopiesPerDomain = maxCopiesInOneDomain(level.domains, replicas);
    yield {
      at,
      template: spareMembers(replicas) > maxCopiesPerDomain ? messages.spareCopy : messages.noSpareCopy,
      args: { replicas, count: domainCount, level: level.name, held: maxCopiesPerDomain },
      related: [related(level.at, tr('The top level.'))],
    };
  },
};

const messages = {
  noSpareCopy: tr(
    'With {replicas} replicas in {count} {level}s, one {level} holds up to {held} replicas of a Region. Any one {level} may fail. Regions lose their quorum if a machine elsewhere fails with it.',
  ),
  spareCopy: tr(
    'With {replicas} replicas in {count} {level}s, one {level} holds up to {held} replicas of a Region. Any one {level} may fail. Regions can lose their quorum if two fail.',
  ),
};
