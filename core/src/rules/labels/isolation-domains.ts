import { tr } from '../../base/messages/message';
import { domainName, domainPlace } from '../locations';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isolationIndex, placedByLabels } from './levels';

export const isolationDomains: Rule = {
  code: 'labels/isolation-domains',
  severity: 'error',
  title: tr('Fewer failure domains at the isolation level than replicas'),
  check: function* (cluster, context) {
    const levelIndex = isolationIndex(cluster, context);
    if (levelIndex === undefined || !placedByLabels(cluster, context)) return;
    const { isolationLevel, maxReplicas } = cluster.replication;
    const domains = context.locations.domains(levelIndex);
    const replicas = maxReplicas.value;
    if (domains.length >= replicas || isolationLevel.at === undefined) return;
    yield {
      at: isolationLevel.at,
      template: messages.tooFewDomains,
      args: {
        level: isolationLevel.value,
        count: domains.length,
        replicas,
        missing: replicas - domains.length,
      },
      related: [
        related(maxReplicas.at, messages.replicas, { replicas }),
        ...relatedForFirstFew(domains, (domain) =>
          related(domainPlace(domain), messages.domain, { domain: domainName(context.locations, domain) }),
        ),
      ],
    };
  },
};

const messages = {
  tooFewDomains: tr(
    'isolation-level allows one copy in each {level}, and there are only {count} for {replicas} replicas. Every Region will always lack {missing} of its copies. Add {level}s, or choose a finer level.',
  ),
  replicas: tr('{replicas} replicas.'),
  domain: tr('{domain}'),
};
