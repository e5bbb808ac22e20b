import { tr } from '../../base/messages/message';
import { memberOf } from '../../input/formats/pd/match';
import type { Rule } from '../rule';
import { stateSources, topologyOf } from './example';
import { outageIn } from './offline-now';

const health = [1, 2, 3].map(
  (zone) =>
    `  { "name": "pd-${zone}", "client_urls": ["http://10.0.${zone}.1:2379"], "health": ${zone < 3} }`,
);
const dump = `[\n${health.join(',\n')}\n]\n`;

export const memberDown: Rule = {
  code: 'state/member-down',
  severity: 'warning',
  title: tr('A PD member is down'),
  why: tr(
    'A member that is down still counts for the majority. With one of three down, the next failure or restart of a member stops the cluster.',
  ),
  sources: stateSources,
  liveCheck: 'pd-ctl health',
  example: {
    bad: dump,
    good: dump.replace('false', 'true'),
    path: 'state/health.json',
    beside: { 'topology.yaml': topologyOf() },
  },
  check: function* (cluster, { plan }) {
    // Without a majority no member can be replaced, and `state/offline-now` names them all.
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
