import { tr } from '../../base/messages/message';
import { exampleTopology, hosts } from '../example';
import { placedByLabels } from '../labels/levels';
import { survivesOne, topLevel } from '../locations';
import type { Rule } from '../rule';
import { countPlace, spansKubernetesClusters } from '../settings';

export const singleMember: Rule = {
  code: 'pd/single-member',
  severity: 'error',
  title: tr('A single PD'),
  why: tr(
    'Every transaction takes its timestamps from PD. With one member, the loss of that machine stops the whole cluster, although the stores keep their quorums.\n\nAn error if labels keep the copies apart so that a place may fail; otherwise a warning. Clusters with fewer than three TiKV machines are not checked: they are for trials.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/hardware-and-software-requirements'],
  liveCheck: 'pd-ctl member',
  example: { bad: exampleTopology({ pd: ['10.0.1.1'] }), good: exampleTopology({ pd: hosts }) },
  check: function* (cluster, context) {
    const members = context.ofRole('pd');
    if (members.length !== 1 || spansKubernetesClusters(cluster)) return;
    const machines = new Set(context.tikv.map((store) => store.host?.value ?? store.id));
    const replicas = cluster.replication.maxReplicas.value;
    if (machines.size < 3 || replicas < 3) return;
    const top = topLevel(context.locations);
    const isolated =
      top !== undefined &&
      placedByLabels(cluster, context) &&
      survivesOne(context.locations.domains(top).length, replicas);
    yield {
      at: members[0]?.head ?? countPlace(cluster, 'pd'),
      ...(isolated ? {} : { severity: 'warning' as const }),
      template: tr(
        'The only PD: when it fails, no transaction gets a timestamp and the whole cluster stops. Use 3 members on 3 machines.',
      ),
    };
  },
};
