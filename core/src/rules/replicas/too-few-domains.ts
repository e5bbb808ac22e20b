/**
 * Reports a cluster in which Regions lose their quorum when one failure domain fails. Only one level is checked: the
 * coarsest on which the stores are in different domains.
 */

import { maxCopiesInOneDomain, survivesAnyOneDomain } from '../../answers/judge/by-counts';
import { tr } from '../../base/messages/message';
import { isolationIndex, placedByNodes, topPlacementLevel } from '../labels/levels';
import { domainName, domainPlace, firstSplittingLevel, type StoreDomain } from '../locations';
import { listed, related, relatedForFirstFew } from '../messages';
import { rulesOfRuleFiles } from '../placement-sets';
import type { Rule } from '../rule';

export const tooFewDomains: Rule = {
  code: 'replicas/too-few-domains',
  severity: 'error',
  title: tr('Too few top-level failure domains to lose one'),
  check: function* (cluster, context) {
    const { locations, tikv } = context;
    const { maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    const level = placedByNodes(cluster, context)
      ? firstSplittingLevel(locations)
      : topPlacementLevel(cluster, context);
    if (level === undefined || replicas < 3 || tikv.length < replicas) return;
    const { domains } = level;
    const maxCopiesPerDomain = maxCopiesInOneDomain(domains, replicas);
    if (survivesAnyOneDomain(domains, replicas)) return;
    // If the cluster would survive with one replica fewer, the even count is the cause. `replicas/even` reports that.
    if (replicas % 2 === 0 && survivesAnyOneDomain(domains, replicas - 1)) return;
    // Skip the level that is PD's `isolation-level`. PD never puts two copies in one domain there, and
    // `labels/isolation-domains` reports the copies that are then missing.
    if (isolationIndex(cluster, context) === level.index) return;
    const nameOf = (domain: StoreDomain) => domainName(locations, domain);
    const isRequiredByPlan = cluster.survive?.value.toLowerCase() === level.name.toLowerCase();
    // Rules that send copies to chosen places have their own counts, which `survive` judges.
    const isPlacedOnPurpose = rulesOfRuleFiles(cluster).some(
      ({ rule }) => rule.groupId === 'pd' && rule.id === 'default' && rule.labelConstraints.length > 0,
    );
    if (isPlacedOnPurpose && !isRequiredByPlan) return;
    yield {
      at: level.at,
      severity: isRequiredByPlan ? 'error' : 'warning',
      template:
        maxCopiesPerDomain > Math.ceil(replicas / domains.length)
          ? messages.unevenStores
          : messages.tooFewDomains,
      args: {
        count: domains.length,
        level: level.name,
        domains: listed(domains.map(nameOf)),
        largest: nameOf(domains.reduce((a, b) => (b.stores.length > a.stores.length ? b : a))),
        replicas,
        held: maxCopiesPerDomain,
      },
      related: [
        related(isRequiredByPlan ? cluster.survive?.at : undefined, messages.plan),
        related(maxReplicas.at, messages.replicas, { replicas }),
        ...relatedForFirstFew(domains, (one) =>
          related(domainPlace(one), messages.domain, { domain: nameOf(one), count: one.stores.length }),
        ),
      ],
    };
  },
};

const messages = {
  tooFewDomains: tr(
    'The stores are in only {count} {level}s ({domains}). One of them has {held} of the {replicas} replicas of a Region. If it fails, such Regions lose their quorum. Add another {level}.',
  ),
  unevenStores: tr(
    'The {level} {largest} holds {held} of the {replicas} replicas of a Region, because the others have too few stores. If it fails, such Regions lose their quorum. Add stores to the other {level}s.',
  ),
  plan: tr('The plan file asks to survive the loss of one.'),
  replicas: tr('{replicas} replicas.'),
  domain: tr('{domain}: {count} TiKV.'),
};
