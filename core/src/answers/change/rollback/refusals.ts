/** Judges the rollback of a step as a change of its own, with the same refusals and the same judge of states. */

import { remembered } from '../../../base/collections/remembered';
import type { Message } from '../../../base/messages/message';
import type { Cluster } from '../../../input/cluster/cluster';
import type { Description } from '../../../model/description/describe';
import { withStores } from '../../../model/description/with-stores';
import type { ClusterState } from '../../actions/action';
import { type Difference, differenceOf } from '../difference/difference';
import { impossible } from '../impossible';
import { type Checker, storedText } from '../judge/files';
import { stateJudge } from '../judge/state';
import { Runbook, type RunbookRefusal, type WrittenStep } from '../runbook';
import { obstacleTo } from '../running/obstacles';

/** One step of a rollback. `to` equals `old`, the state before the step, unless the rollback cannot restore something. */
export interface StepBack {
  readonly step: WrittenStep;
  readonly from: ClusterState;
  readonly to: ClusterState;
  readonly old: ClusterState;
}

/** Returns a function that gives the reason why a step of the rollback would fail or do harm. */
export function rollbackJudge(book: Runbook, checker: Checker): (back: StepBack) => Message | undefined {
  const read = remembered((state: ClusterState) => checker.read(storedText(state), state.cluster.version));
  const newFlaw = ({ to, old }: StepBack) => {
    const judge = stateJudge(book, checker);
    return judge(to).find(({ key }) => judge(old).every((one) => one.key !== key));
  };
  return (back) => {
    const [refusal] = refusalsOf(book, back, read);
    // The plan's own states have been judged already, and their flaws are among its risks.
    return refusal?.reason ?? (back.to === back.old ? undefined : newFlaw(back)?.why);
  };
}

/** Returns the refusals of a one-step change that reverses `step`, in which the nodes that joined leave again. */
function refusalsOf(
  book: Runbook,
  { step, from, to }: StepBack,
  read: (state: ClusterState) => Cluster | undefined,
): RunbookRefusal[] {
  const { sides, steps } = book;
  const at = steps.indexOf(step);
  const [now, then] = [membersAfter(book, at + 1), membersAfter(book, at)];
  const operations = (step.operations ?? []).map((one) => ({ ...one, joins: one.leaves, leaves: one.joins }));
  // The edits in a scale-out step apply only to the new nodes, which leave first, so such a step counts as no edit.
  const isEdit =
    operations.every(({ joins, leaves }) => joins.length + leaves.length === 0) &&
    (from.topology.maps !== to.topology.maps || from.objects !== to.objects);
  const [before, after] = isEdit ? [read(from), read(to)] : [];
  const difference = before && after ? differenceOf(before, after) : nodesOnly(book.difference, now, then);
  const reversed = new Runbook(
    {
      today: { ...sides.wanted, cluster: difference.before, description: withOnly(from.cluster, now) },
      wanted: { ...sides.today, cluster: difference.after, description: withOnly(to.cluster, then) },
    },
    difference,
  );
  reversed.state = to;
  const draft = { ...step, commands: step.rollback, operations };
  reversed.steps.push(draft);
  for (const phase of impossible) phase(reversed);
  const obstacle = obstacleTo(reversed, draft, from, new Set(reversed.sides.today.description.nodes));
  if (obstacle !== undefined) reversed.refuse(obstacle.kind, obstacle.subject, obstacle.args);
  return reversed.refusals;
}

/** Returns the ids of the nodes in the cluster after `count` steps. */
function membersAfter({ sides, steps }: Runbook, count: number): Set<string> {
  const ids = new Set(sides.today.description.nodes.map(({ id }) => id));
  for (const { joins, leaves } of steps.slice(0, count).flatMap(({ operations = [] }) => operations)) {
    for (const { id } of joins) ids.add(id);
    for (const { id } of leaves) ids.delete(id);
  }
  return ids;
}

function withOnly(cluster: Description, ids: ReadonlySet<string>): Description {
  return withStores(
    { ...cluster, nodes: cluster.nodes.filter(({ id }) => ids.has(id)) },
    cluster.stores.filter(({ node }) => ids.has(node.id)),
  );
}

/** Returns a difference with only added and removed nodes, so that a step without edits needs no file to be read. */
function nodesOnly(whole: Difference, now: ReadonlySet<string>, then: ReadonlySet<string>): Difference {
  const all = [
    ...new Map([...whole.before.instances, ...whole.after.instances].map((one) => [one.id, one])).values(),
  ];
  const [had, has] = [all.filter(({ id }) => now.has(id)), all.filter(({ id }) => then.has(id))];
  return {
    ...whole,
    before: { ...whole.after, instances: had },
    after: { ...whole.after, instances: has },
    added: has.filter(({ id }) => !now.has(id)),
    removed: had.filter(({ id }) => !then.has(id)),
    kept: has.filter(({ id }) => now.has(id)),
    ...{ redeployed: [], relabelled: [], settings: [], inherited: [], fields: [], manifests: [] },
  };
}
