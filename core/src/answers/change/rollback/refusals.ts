/** Judges the rollback of a step as a change of its own, with the same checks as the forward change. */

import { remembered } from '../../../base/collections/remembered';
import type { Message } from '../../../base/messages/message';
import type { Cluster } from '../../../input/cluster/cluster';
import type { Description } from '../../../model/description/describe';
import { withStores } from '../../../model/description/with-stores';
import { type Difference, differenceOf } from '../../../model/difference/difference';
import type { ClusterState } from '../../actions/action';
import { impossibilityChecks } from '../impossible';
import { type Checker, storedText } from '../judge/files';
import { stateJudge } from '../judge/state';
import { interimInstances } from '../moving-pods/interim';
import { Runbook, type RunbookRefusal, type WrittenStep } from '../runbook';
import { obstacleTo } from '../running/obstacles';

/**
 * The rollback of one step, which leads from the state `from` to the state `to`. `old` is the state before the
 * forward step. `to` equals `old` unless the rollback cannot restore something.
 */
export interface StepBack {
  readonly step: WrittenStep;
  readonly from: ClusterState;
  readonly to: ClusterState;
  readonly old: ClusterState;
}

/**
 * Returns a function that says why a step of the rollback would fail or do harm. It returns undefined for a safe step.
 */
export function rollbackJudge(runbook: Runbook, checker: Checker): (back: StepBack) => Message | undefined {
  const readCluster = remembered((state: ClusterState) =>
    checker.read(storedText(state), state.described.version),
  );
  const newFlaw = ({ to, old }: StepBack) => {
    const judge = stateJudge(runbook, checker);
    return judge(to).find(({ key }) => judge(old).every((one) => one.key !== key));
  };
  return (back) => {
    const [refusal] = refusalsOf(runbook, back, readCluster);
    // A rollback that reaches `old` needs no further judging: that state belongs to the forward change, whose risks
    // already name its flaws.
    return refusal?.reason ?? (back.to === back.old ? undefined : newFlaw(back)?.why);
  };
}

/**
 * Treats the reverse of `step` as a one-step change, and returns its refusals. Nodes that joined in `step` leave again.
 */
function refusalsOf(
  runbook: Runbook,
  { step, from, to }: StepBack,
  readCluster: (state: ClusterState) => Cluster | undefined,
): RunbookRefusal[] {
  const { sides, steps } = runbook;
  const stepIndex = steps.indexOf(step);
  const [currentIds, restoredIds] = [nodeIdsAfter(runbook, stepIndex + 1), nodeIdsAfter(runbook, stepIndex)];
  const operations = (step.operations ?? []).map((one) => ({ ...one, joins: one.leaves, leaves: one.joins }));
  // The edits in a scale-out step apply only to the new nodes, which leave first, so such a step counts as no edit.
  const isEdit =
    operations.every(({ joins, leaves }) => joins.length + leaves.length === 0) &&
    (from.topology.maps !== to.topology.maps || from.objects !== to.objects);
  const [before, after] = isEdit ? [readCluster(from), readCluster(to)] : [];
  const difference =
    before && after ? differenceOf(before, after) : nodesOnly(runbook.difference, currentIds, restoredIds);
  const restored = withOnlyNodes(to.described, restoredIds);
  // The checks take a runbook, so build one with swapped sides and the rollback as its only step.
  const reversed = new Runbook(
    {
      ...sides,
      today: {
        ...sides.wanted,
        cluster: difference.before,
        described: withOnlyNodes(from.described, currentIds),
      },
      wanted: {
        ...sides.today,
        cluster: difference.after,
        described: restored,
      },
      end: () => restored,
    },
    difference,
  );
  reversed.state = to;
  const draft = { ...step, commands: step.rollback, operations };
  reversed.steps.push(draft);
  for (const phase of impossibilityChecks) phase(reversed);
  const obstacle = obstacleTo(reversed, draft, from, new Set(reversed.sides.today.described.nodes));
  if (obstacle !== undefined) reversed.refuse(obstacle.kind, obstacle.subject, obstacle.args);
  return reversed.refusals;
}

/** Returns the ids of the nodes in the cluster after `count` steps. */
function nodeIdsAfter({ sides, steps }: Runbook, count: number): Set<string> {
  const ids = new Set(sides.today.described.nodes.map(({ id }) => id));
  for (const { joins, leaves } of steps.slice(0, count).flatMap(({ operations = [] }) => operations)) {
    for (const { id } of joins) ids.add(id);
    for (const { id } of leaves) ids.delete(id);
  }
  return ids;
}

function withOnlyNodes(described: Description, ids: ReadonlySet<string>): Description {
  return withStores(
    { ...described, nodes: described.nodes.filter(({ id }) => ids.has(id)) },
    described.stores.filter(({ node }) => ids.has(node.id)),
  );
}

/** Returns a difference with only added and removed nodes. For a step without edits, this saves reading the files. */
function nodesOnly(
  forward: Difference,
  currentIds: ReadonlySet<string>,
  restoredIds: ReadonlySet<string>,
): Difference {
  const instances = [
    ...new Map(
      [...forward.before.instances, ...forward.after.instances, ...interimInstances(forward)].map((one) => [
        one.id,
        one,
      ]),
    ).values(),
  ];
  const [instancesBefore, instancesAfter] = [
    instances.filter(({ id }) => currentIds.has(id)),
    instances.filter(({ id }) => restoredIds.has(id)),
  ];
  return {
    ...forward,
    before: { ...forward.after, instances: instancesBefore },
    after: { ...forward.after, instances: instancesAfter },
    added: instancesAfter.filter(({ id }) => !currentIds.has(id)),
    removed: instancesBefore.filter(({ id }) => !restoredIds.has(id)),
    kept: instancesAfter.filter(({ id }) => currentIds.has(id)),
    ...{ redeployed: [], relabelled: [], settings: [], inherited: [], fields: [], manifests: [] },
  };
}
