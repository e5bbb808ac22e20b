import { tr } from '../../base/messages/message';
import { memberOf } from '../../input/formats/pd/match';
import { standingsOf } from '../../model/description/facts';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { stateSources, storeDump, threeStores, topologyOf } from './example';

const member = (name: string, host: string) =>
  `    { "name": "${name}", "client_urls": ["http://${host}:2379"] }`;

const dumped = `{
  "members": [
${[1, 2, 3].map((zone) => member(`pd-10.0.${zone}.1-2379`, `10.0.${zone}.1`)).join(',\n')}
  ]
}
`;

export const driftMembers: Rule = {
  code: 'state/drift-members',
  severity: 'warning',
  title: tr('PD has other members than the file'),
  why: tr(
    'A PD in the file that is not a member serves nobody and does not count for the majority. A member that the file does not list still counts for the majority, even when its process is long gone.',
  ),
  sources: [...stateSources, 'https://docs.pingcap.com/tidb/stable/pd-control'],
  liveCheck: 'pd-ctl member',
  example: {
    bad: topologyOf().replace('  - host: 10.0.3.1\ntidb', '  - host: 10.0.3.1\n    client_port: 2378\ntidb'),
    good: topologyOf(),
    beside: { 'state/members.json': dumped, 'state/store.json': storeDump(threeStores) },
  },
  check: function* (cluster) {
    const members = cluster.running?.state.members;
    if (members === undefined || standingsOf(cluster.running?.written ?? cluster).members === 'unknown')
      return;
    const pds = cluster.instances.filter(({ role }) => role === 'pd');
    const found = pds.map((pd) => memberOf(cluster, pd));
    for (const [index, pd] of pds.entries()) {
      if (found[index] !== undefined || cluster.kind === 'tiup-scale-out') continue;
      yield { at: pd.head, template: messages.noMember, args: { id: pd.id } };
    }
    for (const member of members) {
      if (found.includes(member)) continue;
      yield {
        at: sectionKey(cluster, 'pd'),
        template: messages.unlisted,
        args: { name: member.name, address: member.address },
        related: [related(member.at, tr('The member.'))],
      };
    }
  },
};

const messages = {
  noMember: tr('PD has no member {id}: start it, or remove it from the file.'),
  unlisted: tr(
    'PD has a member {name} ({address}) that the file does not list; it counts for the majority. Add it, or remove it with `pd-ctl member delete name {name}`.',
  ),
};
