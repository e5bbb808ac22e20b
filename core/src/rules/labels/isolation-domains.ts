import { tr } from '../../base/messages/message';
import { describeCluster } from '../../model/description/describe';
import { domainName, domainPlace } from '../locations';
import { choiceFix, related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isolationIndex, placedByLabels } from './levels';
import { loweredIsolation } from './lower-isolation';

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
    const { level, edits } = loweredIsolation(describeCluster(cluster, context.plan));
    yield {
      fixes: choiceFix(level === '' ? messages.clear : messages.lower, { value: level }, edits),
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
  lower: tr('Lower isolation-level to {value}'),
  clear: tr('Clear isolation-level'),
  replicas: tr('{replicas} replicas.'),
  domain: tr('{domain}'),
};
