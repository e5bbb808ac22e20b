import { tr } from '../../base/messages/message';
import { loweredIsolation } from '../../edits/lower-isolation';
import { labelValue } from '../../engines/placement/store/label';
import type { Cluster } from '../../input/cluster/cluster';
import { describeCluster } from '../../model/description/describe';
import type { RuleContext } from '../context';
import { domainName, domainPlace } from '../locations';
import { choiceFix, related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isolationIndex, placedByLabels, usesDrAutoSync } from './levels';

export const isolationDomains: Rule = {
  code: 'labels/isolation-domains',
  severity: 'error',
  title: tr('Fewer failure domains at the isolation level than replicas'),
  check: function* (cluster, context) {
    const levelIndex = isolationIndex(cluster, context);
    const { isolationLevel, maxReplicas } = cluster.replication;
    if (levelIndex === undefined || isolationLevel.at === undefined) return;
    const domains = placedByLabels(cluster, context) ? context.locations.domains(levelIndex) : undefined;
    const count = domains?.length ?? podDomainCount(cluster, context);
    const replicas = maxReplicas.value;
    if (count === undefined || count >= replicas) return;
    const { level, edits } = loweredIsolation(describeCluster(cluster, context.plan));
    yield {
      fixes: choiceFix(level === '' ? messages.clear : messages.lower, { value: level }, edits),
      at: isolationLevel.at,
      template: messages.tooFewDomains,
      args: {
        level: isolationLevel.value,
        count,
        replicas,
        missing: replicas - count,
      },
      related: [
        related(maxReplicas.at, messages.replicas, { replicas }),
        ...relatedForFirstFew(domains ?? [], (domain) =>
          related(domainPlace(domain), messages.domain, { domain: domainName(context.locations, domain) }),
        ),
      ],
    };
  },
};

/**
 * Returns in how many domains of the isolation level the TiKV Pods are. Returns undefined unless the manifest or the plan's
 * `sites` name them all. It also does so with too few Pods, which `replicas/more-than-stores` reports.
 */
function podDomainCount(cluster: Cluster, context: RuleContext): number | undefined {
  const { kubernetes, replication } = cluster;
  if (!kubernetes || context.tikv.length < replication.maxReplicas.value || usesDrAutoSync(cluster, context))
    return undefined;
  const { stores, levels, hasUnnamedZones, openIsolation } = describeCluster(cluster, context.plan);
  if (hasUnnamedZones || openIsolation.length > 0) return undefined;
  const keys = levels.slice(0, levels.indexOf(replication.isolationLevel.value) + 1);
  const paths = stores
    .filter(({ node }) => node.role === 'tikv')
    .map(({ store }) => keys.map((key) => labelValue(store, key)));
  return paths.flat().includes('') ? undefined : new Set(paths.map((path) => path.join('/'))).size;
}

const messages = {
  tooFewDomains: tr(
    'isolation-level allows one replica in each {level}, and there are only {count} for {replicas} replicas. Every Region will always lack {missing} of its replicas. Add {level}s, or choose a finer level.',
  ),
  lower: tr('Lower isolation-level to {value}'),
  clear: tr('Clear isolation-level'),
  replicas: tr('{replicas} replicas.'),
  domain: tr('{domain}'),
};
