import { tr } from '../../base/messages/message';
import { memberOf } from '../../input/formats/pd/match';
import type { Rule } from '../rule';
import { outageIn } from './offline-now';

export const memberDown: Rule = {
  code: 'state/member-down',
  severity: 'warning',
  title: tr('A PD member is down'),
  check: function* (cluster, { plan }) {
    // Without a majority no member can be replaced, and `state/offline-now` names all members that are down.
    if (outageIn(cluster, plan)?.members.length) return;
    for (const member of cluster.running?.state.members ?? []) {
      if (member.isHealthy !== false) continue;
      const instance = cluster.instances.find((one) => memberOf(cluster, one) === member);
      yield {
        at: member.at,
        template: tr('PD member {id} is down. Start or replace it before you restart another member.'),
        args: { id: instance?.id ?? member.address },
      };
    }
  },
};
