/**
 * Reports a policy that pins its leader to one failure domain, and lets a follower join it there. TiDB makes one rule
 * for the leader and one for the followers, and PD's balancing keeps apart only the copies of one rule.
 * Source: tikv/pd pkg/schedule/placement/fit.go, Replace.
 */

import { losesQuorum, maxCopiesInOneDomain } from '../../answers/judge/by-counts';
import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { labelValue } from '../../input/cluster/location';
import { choiceFix } from '../messages';
import { type RuleStore, storesFor } from '../placement-stores';
import type { Rule } from '../rule';

const messages = {
  together: tr(
    'PD may put a follower of {name} beside its leader in {domain}, and the loss of {domain} then stops that Region. Add -{domain} to FOLLOWER_CONSTRAINTS.',
  ),
  add: tr('Add {text}'),
};

export const followerBesideLeader: Rule = {
  code: 'policies/follower-beside-leader',
  severity: 'warning',
  title: tr('A policy that lets followers share the leader’s failure domain'),
  check: function* (cluster, context) {
    for (const { name, rules, end } of cluster.placement?.policies ?? []) {
      const [leader, followers, ...otherVoters] = rules.filter(({ rule }) => rule.role !== 'learner');
      if (leader?.rule.role !== 'leader' || followers === undefined || otherVoters.length > 0) continue;
      const { count, locationLabels } = followers.rule;
      const leaderStores = storesFor(leader.rule, context.ruleStores());
      const followerStores = storesFor(followers.rule, context.ruleStores());
      const domain = locationLabels
        .map((level) => domainToAvoid(level, leaderStores, followerStores, count))
        .find((found) => found !== undefined);
      if (domain === undefined) continue;
      const text = `FOLLOWER_CONSTRAINTS="[-${domain}]"`;
      yield {
        at: leader.at,
        template: messages.together,
        args: { name, domain },
        // A second FOLLOWER_CONSTRAINTS would replace the first.
        fixes:
          followers.constraints.length > 0
            ? []
            : choiceFix(messages.add, { text }, [{ at: end, newText: ` ${text}` }]),
      };
    }
  },
};

/**
 * Returns the leader's domain on a level, as `zone=z1`, if followers can give it a majority. Returns undefined if the
 * other domains could not hold the followers safely either.
 */
function domainToAvoid(
  level: string,
  leaderStores: readonly RuleStore[],
  followerStores: readonly RuleStore[],
  followers: number,
): string | undefined {
  const domainOf = ({ instance }: RuleStore) => labelValue(instance, level);
  const [home, ...otherHomes] = new Set(leaderStores.map(domainOf));
  if (!home || otherHomes.length > 0) return undefined;
  const mostTogether = (candidates: readonly RuleStore[]) =>
    maxCopiesInOneDomain(
      [...groupBy(candidates, domainOf).values()].map((stores) => ({ stores })),
      followers,
    );
  const inside = followerStores.filter((store) => domainOf(store) === home);
  const outside = followerStores.filter((store) => domainOf(store) !== home);
  if (outside.length < followers || losesQuorum(mostTogether(outside), followers + 1)) return undefined;
  const copiesAtHome = Math.min(
    new Set([...leaderStores, ...inside]).size,
    1 + Math.min(inside.length, mostTogether(followerStores)),
  );
  return losesQuorum(copiesAtHome, followers + 1) ? `${level}=${home}` : undefined;
}
