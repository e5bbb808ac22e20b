/** Finds a domain whose stores are all taken by learners, so that the voters crowd into the other domains. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import type { CopyRule } from '../../mean-shares/copy-rule';
import { placesTikvLearners } from '../copy-rules';
import { type Fleet, type FleetGroup, storesMatching } from '../fleet';
import { domainPath } from '../tolerance';

/**
 * Returns true if learners leave their domain too few stores for the voters that it must hold, so that the loss of another
 * domain would cost the quorum. A store holds one copy of a Region, and PD moves a voter away to make room for a learner.
 * Source: tikv/pd pkg/schedule/checker/rule_checker.go, addRulePeer.
 */
export function displacesVoters({ groups, rules, tolerance: { keys } }: Fleet): boolean {
  if (keys.length === 0 || !rules.some(placesTikvLearners)) return false;
  const domains = [...groupBy(groups, ({ location }) => domainPath(location, keys)).values()];
  const storesFor = (domain: readonly FleetGroup[], ruleSet: readonly CopyRule[]) =>
    sum(domain.map((group) => group.count * storesMatching(group, ruleSet, rules)));
  return rules.filter(placesTikvLearners).some((learners) => {
    const voters = rules.filter(
      (rule) =>
        rule.component === 'tikv' && rule.dataClass === learners.dataClass && !placesTikvLearners(rule),
    );
    const voterDomains = domains.filter((domain) => storesFor(domain, voters) > 0);
    const [home, ...otherHomes] = domains.filter((domain) => storesFor(domain, [learners]) > 0);
    if (home === undefined || otherHomes.length > 0 || !voterDomains.includes(home)) return false;
    const voterCount = sum(voters.map(({ count }) => count));
    const minority = Math.floor((voterCount - 1) / 2);
    const votersAtHome = voterCount - minority * (voterDomains.length - 1);
    // If the domain had to hold more than a minority, no number of stores would help.
    return votersAtHome <= minority && storesFor(home, [learners, ...voters]) < learners.count + votersAtHome;
  });
}
