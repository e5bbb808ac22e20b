import { spareMembers } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { hasReplicationMode } from '../labels/levels';
import { choiceFix } from '../messages';
import type { Rule, Violation } from '../rule';

export const evenReplicas: Rule = {
  code: 'replicas/even',
  severity: 'warning',
  title: tr('An even number of replicas'),
  check: function* (cluster, context) {
    const { maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    if (maxReplicas.at === undefined || replicas % 2 === 1 || hasReplicationMode(cluster, context)) return;
    yield replicas === 2
      ? two(maxReplicas.at, context.tikv.length)
      : even(maxReplicas.at, replicas, context.tikv.length);
  },
};

/** Reports two replicas. The fix never lowers them to one, because a single copy is lost with its disk. */
function two(at: Place, stores: number): Violation {
  return {
    at,
    template: stores < 3 ? messages.addStore : messages.three,
    args: { stores },
    fixes: stores < 3 ? [] : use(at, 3),
  };
}

function even(at: Place, replicas: number, stores: number): Violation {
  const [fewer, more] = [replicas - 1, replicas + 1];
  return {
    at,
    template: more <= stores ? messages.even : messages.fewer,
    args: { replicas, losses: spareMembers(replicas), fewer, more },
    fixes: use(at, fewer),
  };
}

function use(at: Place, count: number) {
  return choiceFix(tr('Use {count} replicas'), { count }, [{ at, newText: String(count) }]);
}

const messages = {
  even: tr(
    '{replicas} replicas survive the loss of {losses}, no more than {fewer} would. Use {fewer} or {more}.',
  ),
  fewer: tr('{replicas} replicas survive the loss of {losses}, no more than {fewer} would. Use {fewer}.'),
  three: tr('With 2 replicas the loss of either leaves no majority, and its Regions stop. Use 3.'),
  addStore: tr(
    'With 2 replicas the loss of either leaves no majority, and its Regions stop. Add a third TiKV, then use 3.',
  ),
};
