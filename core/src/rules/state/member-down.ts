import { tr } from '../../base/messages/message';
import { memberOf } from '../../input/formats/pd/match';
import type { Rule } from '../rule';
import { outageIn } from './offline-now';

export const memberDown: Rule = {
  code: 'state/member-down',
  severity: 'warning',
  title: tr('A PD member is down'),
  check: function* (cluster, { plan }) {
    // Report nothing if PD has lost its majority. This rule's advice would not work then, and the rule
    // `state/offline-now` names the members that are down.
    if (outageIn(cluster, plan)?.members.length) return;
    for (const member of cluster.running?.state.members ?? []) {
      if (member.isHealthy !== false) continue;
      const instance = cluster.instances.find((candidate) => memberOf(cluster, candidate) === member);
      yield {
        at: member.at,
        template: tr('PD member {id} is down. Start or replace it before you restart another member.'),
        args: { id: instance?.id ?? member.address },
      };
    }
  },
};
