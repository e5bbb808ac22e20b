import { tr } from '../../base/messages/message';
import { isFailoverPod } from '../../input/cluster/pod-set';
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
    // An imported file may not list PD's members at all. `running.written` is the cluster without the dumps.
    if (members === undefined || standingsOf(cluster.running?.written ?? cluster).members === 'unknown')
      return;
    const pdInstances = cluster.instances.filter(({ role }) => role === 'pd');
    const memberOfEachPd = pdInstances.map((pd) => memberOf(cluster, pd));
    for (const [index, pd] of pdInstances.entries()) {
      if (memberOfEachPd[index] !== undefined) continue;
      yield { at: pd.head, template: messages.noMember, args: { id: pd.id } };
    }
    for (const member of members) {
      if (
        memberOfEachPd.includes(member) ||
        isFailoverPod(cluster.kubernetes?.podSets, member.name.replace(/\..*/, ''))
      )
        continue;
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
