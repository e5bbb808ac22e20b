/** Reports that the cluster has lost a quorum now, according to its dumps or to other pasted output (`cluster.shown`). */

import { outageWords } from '../../answers/judge/outage-first';
import { type OutageNow, outageNow } from '../../answers/judge/outage-now';
import { message, tr } from '../../base/messages/message';
import { shownStateOf } from '../../input/cluster/as-running';
import { type Cluster, isTiKV } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { removedVoterStores } from '../../model/description/regions';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';

const messages = {
  offline: tr('Data is offline now. {cause} {advice}'),
  possible: tr('Data may be offline now. {cause} {advice}'),
  advice: tr(
    'Start the failed nodes if you can, and do not scale in any node.<cli> `regionwise why` prints the recovery steps.</cli>',
  ),
  down: tr('{id} does not answer either.'),
};

export const offlineNow: Rule = {
  code: 'state/offline-now',
  severity: 'error',
  title: tr('Data is offline now'),
  usesSample: true,
  check: function* (cluster, { plan }) {
    const outage = outageIn(cluster, plan);
    if (outage === undefined) return;
    const { isCertain, cause } = outageWords(outage);
    const downIds = new Set([...outage.members, ...outage.stores].map(({ id }) => id));
    const [first, ...others] = cluster.instances.filter(({ id }) => downIds.has(id));
    yield {
      at: first?.head ?? cluster.place,
      template: isCertain ? messages.offline : messages.possible,
      args: { cause, advice: message(messages.advice) },
      related: relatedForFirstFew(others, ({ head, id }) => related(head, messages.down, { id })),
      severity: isCertain ? 'error' : 'warning',
    };
  },
};

/**
 * Returns the cluster's current outage, or undefined. A quick test spares healthy clusters the slow `describeCluster`.
 */
export function outageIn(cluster: Cluster, plan: Plan | undefined): OutageNow | undefined {
  const { running, shown, instances } = cluster;
  if (running === undefined && !shown?.states.size) return undefined;
  const mayHaveOutage =
    instances.some(
      (instance) => (isTiKV(instance) || instance.role === 'pd') && shownStateOf(cluster, instance) !== 'Up',
    ) ||
    running?.state.members?.some(({ isHealthy }) => isHealthy === false) ||
    removedVoterStores(running?.state ?? {}).length > 0;
  return mayHaveOutage ? outageNow(describeCluster(cluster, plan)) : undefined;
}
