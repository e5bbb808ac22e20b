/** Reports a measurement that is a mean over nodes, if the plan does not say over how many. */

import { tr } from '../../base/messages/message';
import { find } from '../../base/text/tree/walk';
import { recordMeasuredOn } from '../../edits/observed';
import { measuredRoles, measuresRole } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { countedRoles } from '../../model/sizing/measured/measured-on';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';

const messages = {
  unstated: tr(
    'These measurements are assumed to come from the {nodes} in the topology, so each added node would seem to bring its own load. Record the number in observed.nodes.',
  ),
  fix: tr('Record the measured nodes: {nodes}'),
};

export const measuredNodes: Rule = {
  code: 'plan/measured-nodes',
  severity: 'hint',
  title: tr('A measurement without its number of nodes'),
  check: function* (cluster, { plan }) {
    const at = find(plan?.root, 'observed')?.key;
    if (plan === undefined || at === undefined || cluster.fragment || plan.unread.length > 0) return;
    const unstated = measuredRoles.filter((role) => measuresRole(plan, role) && !plan.observed.nodes?.[role]);
    if (unstated.length === 0) return;
    const described = describeCluster(cluster, plan);
    const { measuredOn } = described.demand.subject;
    const roles = unstated.filter((role) => measuredOn[role].count > 0);
    if (roles.length === 0) return;
    const args = { nodes: countedRoles(measuredOn, roles) };
    yield {
      at,
      template: messages.unstated,
      args,
      fixes: choiceFix(messages.fix, args, recordMeasuredOn(described)),
    };
  },
};
