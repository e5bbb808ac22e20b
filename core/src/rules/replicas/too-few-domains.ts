import { copiesInOne, survivesOne } from '../../answers/judge/by-counts';
import { tr } from '../../base/messages/message';
import { isolationIndex, placingLevel } from '../labels/levels';
import { type Domain, domainName, domainPlace } from '../locations';
import { listed, related, relatedAll } from '../messages';
import type { Rule } from '../rule';

export const tooFewDomains: Rule = {
  code: 'replicas/too-few-domains',
  severity: 'error',
  title: tr('Too few top-level failure domains to lose one'),
  check: function* (cluster, context) {
    const { locations, tikv } = context;
    const { maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    const level = placingLevel(cluster, context);
    if (level === undefined || replicas < 3 || tikv.length < replicas) return;
    const { domains } = level;
    const held = copiesInOne(domains, replicas);
    if (survivesOne(domains, replicas)) return;
    // If one replica less would survive, the even count is the cause, which `replicas/even` reports.
    if (replicas % 2 === 0 && survivesOne(domains, replicas - 1)) return;
    // If this is the isolation level, `labels/isolation-domains` reports the missing copies.
    if (isolationIndex(cluster, context) === level.index) return;
    const nameOf = (domain: Domain) => domainName(locations, domain);
    const must = cluster.survive?.value.toLowerCase() === level.name.toLowerCase();
    yield {
      at: level.at,
      severity: must ? 'error' : 'warning',
      template: held > Math.ceil(replicas / domains.length) ? messages.lopsided : messages.few,
      args: {
        count: domains.length,
        level: level.name,
        domains: listed(domains.map(nameOf)),
        largest: nameOf(domains.reduce((a, b) => (b.stores.length > a.stores.length ? b : a))),
        replicas,
        held,
      },
      related: [
        related(must ? cluster.survive?.at : undefined, messages.plan),
        related(maxReplicas.at, messages.replicas, { replicas }),
        ...relatedAll(domains, (one) =>
          related(domainPlace(one), messages.domain, { domain: nameOf(one), count: one.stores.length }),
        ),
      ],
    };
  },
};

const messages = {
  few: tr(
    'The stores are in only {count} {level}s ({domains}). One of them has {held} of the {replicas} copies of a Region. If it fails, such Regions lose their quorum. Add another {level}.',
  ),
  lopsided: tr(
    'The {level} {largest} holds {held} of the {replicas} copies of a Region, because the others have too few stores. If it fails, such Regions lose their quorum. Add stores to the other {level}s.',
  ),
  plan: tr('The plan asks to survive the loss of one.'),
  replicas: tr('{replicas} replicas.'),
  domain: tr('{domain}: {count} TiKV.'),
};
