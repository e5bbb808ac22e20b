import { tr } from '../../base/messages/message';
import { byZone, exampleTopology, grid, serverAt, withLabels } from '../example';
import { domainName } from '../locations';
import { related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { isolationIndex, placedByLabels } from './levels';

const topology = (replicas: number) =>
  exampleTopology({
    pdConfig: [
      `replication.max-replicas: ${replicas}`,
      'replication.location-labels: [zone]',
      'replication.isolation-level: zone',
    ],
    tikv: [...grid(byZone, 4), serverAt('10.0.4.2', withLabels('zone: z4'))],
  });

export const isolationDomains: Rule = {
  code: 'labels/isolation-domains',
  severity: 'error',
  title: tr('Fewer places at the isolation level than replicas'),
  why: tr(
    'With an `isolation-level` PD puts at most one copy of a Region into each place of that level. Where there are fewer places than `max-replicas`, some copies are never made.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/schedule-replicas-by-topology-labels',
    'tikv/pd: pkg/schedule/filter/filters.go, isolationFilter',
  ],
  liveCheck: 'pd-ctl region check miss-peer',
  example: { bad: topology(5), good: topology(3) },
  check: function* (cluster, context) {
    const level = isolationIndex(cluster, context);
    if (level === undefined || !placedByLabels(cluster, context)) return;
    const { isolationLevel, maxReplicas } = cluster.replication;
    const domains = context.locations.domains(level);
    const replicas = maxReplicas.value;
    if (domains.length >= replicas || isolationLevel.at === undefined) return;
    yield {
      at: isolationLevel.at,
      template: messages.few,
      args: {
        level: isolationLevel.value,
        count: domains.length,
        replicas,
        missing: replicas - domains.length,
      },
      related: [
        ...(maxReplicas.at === undefined ? [] : [related(maxReplicas.at, messages.replicas, { replicas })]),
        ...relatedAll(
          domains,
          (domain) => domain.stores[0].labels[level]?.valueAt ?? domain.stores[0].instance.head,
          messages.domain,
          (domain) => ({ domain: domainName(context.locations, domain) }),
        ),
      ],
    };
  },
};

const messages = {
  few: tr(
    'isolation-level {level} allows one copy a {level}, and there are {count} for {replicas} replicas: {missing} of the copies of every Region will always be missing. Add places, or take a finer level.',
  ),
  replicas: tr('{replicas} replicas.'),
  domain: tr('{domain}'),
};
