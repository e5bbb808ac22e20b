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
    // `state/offline-now` already names the nodes that cause an outage.
    const { members = [], stores = [] } = outageIn(cluster, plan) ?? {};
    const awaited = new Set([...members, ...stores].map(({ id }) => id));
    for (const instance of cluster.instances) {
      const { id, role, head } = instance;
      if (awaited.has(id)) continue;
      const member = memberOf(cluster, instance);
      const found =
        member?.isHealthy === false
          ? ({ state: 'Down', word: 'Down', at: member.at } as const)
          : shown?.states.get(id);
      if (found === undefined || !isDownState(found.state) || running?.absent.has(instance)) continue;
      // If the dump of the stores shows the same state, `state/store-not-up` reports it.
      if (!isWorse(found.state, running?.storeOf.get(instance)?.state)) continue;
      const isComment = found.at.block.path === head.block.path;
      yield {
        // All Pods of a component share one line, so point to the Pod's own comment.
        at: isComment && instance.host === undefined ? found.at : head,
        template: messages.down,
        args: { program: roleName(role), id, word: found.word },
        related: [related(found.at, messages.source)],
      };
    }
  },
};
