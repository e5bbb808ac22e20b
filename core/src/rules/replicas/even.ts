/** Reports an even `max-replicas`, which survives no more failures than the odd number below it. */

import { spareMembers } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { usesDrAutoSync } from '../labels/levels';
import { choiceFix } from '../messages';
import type { Rule, Violation } from '../rule';

export const evenReplicas: Rule = {
  code: 'replicas/even',
  severity: 'warning',
  title: tr('An even number of replicas'),
  check: function* (cluster, context) {
    const { maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    if (maxReplicas.at === undefined || replicas % 2 === 1 || usesDrAutoSync(cluster, context)) return;
    yield replicas === 2
      ? twoReplicasViolation(maxReplicas.at, context.tikv.length)
      : evenReplicasViolation(maxReplicas.at, replicas, context.tikv.length);
  },
};

/** Reports two replicas. The fix never lowers them to one, because a single copy is lost with its disk. */
function twoReplicasViolation(at: Place, storeCount: number): Violation {
  return {
    at,
    template: storeCount < 3 ? messages.addStore : messages.useThree,
    args: { stores: storeCount },
    fixes: storeCount < 3 ? [] : replicaCountFix(at, 3),
  };
}

function evenReplicasViolation(at: Place, replicas: number, storeCount: number): Violation {
  const [fewer, more] = [replicas - 1, replicas + 1];
  return {
    at,
    template: more <= storeCount ? messages.useFewerOrMore : messages.useFewer,
    args: { replicas, losses: spareMembers(replicas), fewer, more },
    fixes: replicaCountFix(at, fewer),
  };
}

function replicaCountFix(at: Place, count: number) {
  return choiceFix(tr('Use {count} replicas'), { count }, [{ at, newText: String(count) }]);
}

const messages = {
  useFewerOrMore: tr(
    '{replicas} replicas survive the loss of {losses}, no more than {fewer} would. Use {fewer} or {more}.',
  ),
  useFewer: tr('{replicas} replicas survive the loss of {losses}, no more than {fewer} would. Use {fewer}.'),
  useThree: tr('With 2 replicas the loss of either leaves no majority, and its Regions stop. Use 3.'),
  addStore: tr(
    'With 2 replicas the loss of either leaves no majority, and its Regions stop. Add a third TiKV, then use 3.',
  ),
};
