/** Finds the PodDisruptionBudget that a stop would break. Source: kubernetes.io, "API-initiated Eviction". */

import { message, tr } from '../../../base/messages/message';
import type { Description } from '../../../model/description/describe';
import type { Node } from '../../../model/description/nodes';
import { disruptionBudgetsOf } from '../../../model/description/pods/disruption-budgets';
import { isDrained, type MaintainedMachine } from '../machines';
import type { StopObstacle } from './obstacle';

const messages = {
  tooMany: tr('{count} Pods would be away, but the PodDisruptionBudget {name} allows only {allowed}'),
  none: tr('the PodDisruptionBudget {name} would refuse the drain, because it lets no Pod be evicted'),
  several: tr('Kubernetes would refuse the drain, because several PodDisruptionBudgets cover {pod}'),
  unread: tr('the PodDisruptionBudget {name} could not be read'),
};

const cures = {
  bringBack: tr('Bring back {pod} first, which uses up the PodDisruptionBudget {name}.'),
  relax: tr('Relax the PodDisruptionBudget {name} first, or remove it for the duration of the work.'),
  byCount: tr(
    'Give the PodDisruptionBudget {name} a number in `minAvailable` first. Before TiDB Operator 2.2, Kubernetes cannot count these Pods for `maxUnavailable` or a percentage.',
  ),
  several: tr('Change the selectors of {name} and {other} first, so that only one of them covers each Pod.'),
  unread: tr('Save the budget with `kubectl get pdb {name} -o yaml` in place of its file, and ask again.'),
};

/**
 * Returns the budget that these machines break together with the `down` nodes. Kubernetes asks no budget before it deletes
 * a Pod, so a restart keeps to its limit, but is never refused for a single Pod.
 */
export function budgetObstacleOf(
  described: Description,
  machines: readonly MaintainedMachine[],
  down: ReadonlySet<Node>,
): StopObstacle | undefined {
  const budgets = disruptionBudgetsOf(described);
  if (budgets.length === 0) return undefined;
  const stopped = machines.flatMap(({ nodes }) => nodes);
  const drained = machines.filter(isDrained).flatMap(({ nodes }) => nodes);
  const failed = { what: 'budget', status: 'failed' } as const;
  for (const pod of drained) {
    const [one, other] = budgets.filter(({ nodes }) => nodes.has(pod));
    if (one === undefined || other === undefined) continue;
    const args = { pod: pod.name, name: one.name, other: other.name };
    return { ...failed, why: message(messages.several, args), cure: { title: message(cures.several, args) } };
  }
  let doubt: StopObstacle | undefined;
  for (const { name, nodes, maxAway, lacksScale } of budgets) {
    const covered = (some: Iterable<Node>) => [...some].filter((node) => nodes.has(node));
    const own = covered(stopped).length;
    if (covered(drained).length === 0 && own < 2) continue;
    if (maxAway === undefined) {
      const cure = { title: message(cures.unread, { name }) };
      doubt ??= { ...failed, status: 'unknown', why: message(messages.unread, { name }), cure };
      continue;
    }
    const absent = covered(down);
    const args = { name, count: own + absent.length, allowed: maxAway, pod: absent[0]?.name ?? '' };
    if (args.count <= maxAway) continue;
    const why = message(maxAway === 0 ? messages.none : messages.tooMany, args);
    // Smaller waves are the cure for several machines.
    if (machines.length > 1) return { ...failed, why };
    const cure = lacksScale ? cures.byCount : own <= maxAway ? cures.bringBack : cures.relax;
    return { ...failed, why, cure: { title: message(cure, args) } };
  }
  return doubt;
}
