import { tr } from '../../base/messages/message';
import { spansKubernetesClusters } from '../../input/cluster/across-kubernetes';
import { survivedLevel } from '../labels/levels';
import type { Rule } from '../rule';
import { countPlace } from '../settings';

export const singleMember: Rule = {
  code: 'pd/single-member',
  severity: 'error',
  title: tr('A single PD'),
  check: function* (cluster, context) {
    const members = context.ofRole('pd');
    if (members.length !== 1 || spansKubernetesClusters(cluster)) return;
    const machines = new Set(context.tikv.map((store) => store.host?.value ?? store.id));
    const replicas = cluster.replication.maxReplicas.value;
    // A cluster with fewer machines or copies is not built to survive a failure, so one PD is enough.
    if (machines.size < 3 || replicas < 3) return;
    yield {
      at: members[0]?.head ?? countPlace(cluster, 'pd'),
      // If the data could survive the loss of a failure domain, the single PD defeats that design, which is an error.
      severity: survivedLevel(cluster, context) ? 'error' : 'warning',
      template: tr(
        'The only PD: when it fails, no transaction gets a timestamp and the whole cluster stops. Use 3 members on 3 machines.',
      ),
    };
  },
};
