import { tr } from '../../base/messages/message';
import { isolationIndex, placedByLabels } from '../labels/levels';
import { copiesInOne, domainName, survivesOne, topLevel } from '../locations';
import { listed, related, relatedAll } from '../messages';
import type { Rule } from '../rule';

export const tooFewDomains: Rule = {
  code: 'replicas/too-few-domains',
  severity: 'error',
  title: tr('Too few places at the top level to lose one of them'),
  check: function* (cluster, context) {
    if (!placedByLabels(cluster, context)) return;
    const { locations, tikv } = context;
    const { maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    const top = topLevel(locations);
    const level = top === undefined ? undefined : locations.levels[top];
    if (top === undefined || level === undefined || replicas < 3 || tikv.length < replicas) return;
    const domains = locations.domains(top);
    const held = copiesInOne(domains, replicas);
    if (survivesOne(domains, replicas)) return;
    // An even number of copies is to blame where one copy less would do.
    if (replicas % 2 === 0 && survivesOne(domains, replicas - 1)) return;
    // Copies that the isolation level never lets PD make are a finding of their own.
    if (isolationIndex(cluster, context) === top) return;
    const must = cluster.survive?.value.toLowerCase() === level.name.toLowerCase();
    yield {
      at: level.at,
      ...(must ? {} : { severity: 'warning' as const }),
      template: held > Math.ceil(replicas / domains.length) ? messages.lopsided : messages.few,
      args: {
        count: domains.length,
        level: level.name,
        domains: listed(domains.map((domain) => domainName(locations, domain))),
        largest: domainName(
          locations,
          domains.reduce((a, b) => (b.stores.length > a.stores.length ? b : a)),
        ),
        replicas,
        held,
      },
      related: [
        ...(must && cluster.survive?.at !== undefined ? [related(cluster.survive.at, messages.plan)] : []),
        ...(maxReplicas.at === undefined ? [] : [related(maxReplicas.at, messages.replicas, { replicas })]),
        ...relatedAll(
          domains,
          ({ stores: [first] }) => first.labels[top]?.valueAt ?? first.instance.head,
          messages.domain,
          (domain) => ({ domain: domainName(locations, domain), count: domain.stores.length }),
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
