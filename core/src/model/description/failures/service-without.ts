import type { Service } from '../../results/service';
import type { Description } from '../describe';
import type { FailedDomain } from './failure-domain';
import { membersAmong } from './levels';
import { serviceAfter } from './service';
import { whereabouts } from './whereabouts';

/** What is left of PD, TiDB and TiFlash without these domains. */
export function serviceWithout(cluster: Description, domains: readonly FailedDomain[]): Service {
  const where = whereabouts(cluster.nodes);
  const failed = domains.map((domain) => ({
    ...membersAmong(where, domain.nodes),
    perhaps: membersAmong(where, domain.perhaps),
  }));
  return serviceAfter(cluster, failed, true);
}
