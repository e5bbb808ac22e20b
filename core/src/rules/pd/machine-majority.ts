import { tr } from '../../base/messages/message';
import { exampleTopology, serverAt } from '../example';
import { placedByLabels } from '../labels/levels';
import { survivesOne } from '../locations';
import { majorityGroup, quorumOf } from '../majority';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

const topology = (second: string) => exampleTopology({ pd: ['10.0.1.1', second, '10.0.3.1'] });

export const machineMajority: Rule = {
  code: 'pd/machine-majority',
  severity: 'error',
  title: tr('A majority of PD on one machine'),
  why: tr(
    'When that machine fails, PD has no majority and the whole cluster stops, however many members there are, and although every Region may keep its quorum.\n\nAn error if the labels keep the copies of a Region on different machines; otherwise a warning. A cluster whose stores share that one machine too is for trials and is not checked.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/hardware-and-software-requirements'],
  liveCheck: 'pd-ctl member',
  example: {
    bad: topology(serverAt('10.0.1.1', 'client_port: 2381', 'peer_port: 2382')),
    good: topology('10.0.2.1'),
  },
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const members = context.ofRole('pd');
    const group = majorityGroup(members, (member) => member.host?.value);
    if (group === undefined) return;
    const [first, second, ...rest] = group;
    const machine = first.host?.value ?? '';
    if (context.tikv.every((store) => store.host?.value === machine)) return;
    const { locations } = context;
    const finest = locations.domains(locations.levels.length - 1).length;
    const isolated =
      placedByLabels(cluster, context) && survivesOne(finest, cluster.replication.maxReplicas.value);
    yield {
      at: second.head,
      ...(isolated ? {} : { severity: 'warning' as const }),
      template: tr(
        '{count} of {members} PD members are on {machine}. If it fails, PD has fewer than the {quorum} that it needs, and the whole cluster stops. Put each on its own machine.',
      ),
      args: { count: group.length, members: members.length, machine, quorum: quorumOf(members.length) },
      related: relatedAll(
        [first, ...rest],
        ({ head }) => head,
        tr('{member} on the same machine.'),
        ({ id }) => ({ member: id }),
      ),
    };
  },
};
