/**
 * Reports a node that is down. The state comes from PD's list of members, or from `cluster.shown`, which holds the
 * pasted output of a command such as `tiup cluster display`.
 */

import { roleName } from '../../base/facts/roles';
import { tr } from '../../base/messages/message';
import { isDownState, isWorse } from '../../input/cluster/shown';
import { memberOf } from '../../input/formats/pd/match';
import { related } from '../messages';
import type { Rule } from '../rule';
import { outageIn } from './offline-now';

const messages = {
  down: tr(
    '{program} {id} is shown as {word}, and every answer counts it as down. Bring it back before you stop another node.',
  ),
  source: tr('The state comes from here.'),
};

export const nodeDown: Rule = {
  code: 'state/node-down',
  severity: 'warning',
  title: tr('A node is shown as down'),
  check: function* (cluster, { plan }) {
    const { shown, running } = cluster;
    if (!shown?.states.size && running?.state.members === undefined) return;
    // Skip the nodes that cause an outage, because `state/offline-now` already names them.
    const { members = [], stores = [] } = outageIn(cluster, plan) ?? {};
    const outageNodeIds = new Set([...members, ...stores].map(({ id }) => id));
    for (const instance of cluster.instances) {
      const { id, role, head } = instance;
      if (outageNodeIds.has(id)) continue;
      const member = memberOf(cluster, instance);
      const reportedState =
        member?.isHealthy === false
          ? ({ state: 'Down', word: 'Down', at: member.at } as const)
          : shown?.states.get(id);
      if (reportedState === undefined || !isDownState(reportedState.state) || running?.absent.has(instance))
        continue;
      // Skip the node if the dump of the stores shows the same or a worse state, which `state/store-not-up` reports.
      if (!isWorse(reportedState.state, running?.storeOf.get(instance)?.state)) continue;
      const isStateInSameFile = reportedState.at.block.path === head.block.path;
      yield {
        // All Pods of a component share one `head`, the place that defines them. So for a Pod, which has no `host`,
        // point to the comment in which `import` wrote the Pod's state.
        at: isStateInSameFile && instance.host === undefined ? reportedState.at : head,
        template: messages.down,
        args: { program: roleName(role), id, word: reportedState.word },
        related: [related(reportedState.at, messages.source)],
      };
    }
  },
};
