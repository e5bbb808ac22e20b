import { majorityGroup, survivesAnyOneDomain } from '../../answers/judge/by-counts';
import { majority } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import { placedByLabels } from '../labels/levels';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

export const machineMajority: Rule = {
  code: 'pd/machine-majority',
  severity: 'error',
  title: tr('A majority of PD on one machine'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const members = context.ofRole('pd');
    const group = majorityGroup(members, (member) => member.host?.value);
    if (group === undefined) return;
    const [first, second, ...rest] = group;
    const machine = first.host?.value ?? '';
    // If all stores are on this machine too, spreading PD would not help.
    if (context.tikv.every((store) => store.host?.value === machine)) return;
    const { locations } = context;
    const finestDomains = locations.domains(locations.levels.length - 1);
    // The finding is an error only if the data would survive the loss of one domain, so that PD is the weak point.
    // Otherwise it is a warning.
    const dataSurvivesLoss =
      placedByLabels(cluster, context) &&
      survivesAnyOneDomain(finestDomains, cluster.replication.maxReplicas.value);
    yield {
      at: second.head,
      severity: dataSurvivesLoss ? 'error' : 'warning',
      template: tr(
        '{count} of {members} PD members are on {machine}. If it fails, PD has fewer than the {quorum} that it needs, and the whole cluster stops. Put each on its own machine.',
      ),
      args: { count: group.length, members: members.length, machine, quorum: majority(members.length) },
      related: relatedForFirstFew([first, ...rest], ({ head, id }) =>
        related(head, tr('{member} on the same machine.'), { member: id }),
      ),
    };
  },
};
