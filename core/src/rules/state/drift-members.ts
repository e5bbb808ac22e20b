import { tr } from '../../base/messages/message';
import { memberOf } from '../../input/formats/pd/match';
import { standingsOf } from '../../model/description/facts';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const driftMembers: Rule = {
  code: 'state/drift-members',
  severity: 'warning',
  title: tr('PD has other members than the file'),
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
