/**
 * Writes the steps for Pods whose volumes cannot follow them. The stores hand their data to a renamed copy that joins
 * the cluster (docs of TiDB Operator, replace-nodes-for-local-disk). The manual ends there. The wanted files keep the
 * old name, so the same procedure then leads back to that name.
 */

import { roleName } from '../../../base/facts/roles';
import { message, type Template, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import type { Node } from '../../../model/description/nodes';
import { withFigures } from '../../../model/description/with-stores';
import { mergePatch, objectKey } from '../../../model/difference/kubectl-objects';
import { changesByReplacement, podMovesOf, replacedPods } from '../../../model/difference/pod-moves';
import type { Action } from '../../actions/action';
import {
  createObject,
  deleteClaims,
  deleteObject,
  deleteStatefulSet,
  type PodWorkload,
  scalePods,
  showVolumes,
  waitUntilGone,
} from '../../actions/kubectl';
import { prerequisites } from '../classes/prerequisites';
import { patchOf } from '../kubectl';
import { scaleInOperations, storePodsStepOf } from '../phases/scale-in';
import { addServersStep } from '../phases/scale-out';
import { takeWantedCapacities } from '../phases/server-settings';
import { allHealthy, type Phase, type RefusalKind, type Runbook, type StepKind } from '../runbook';
import { type Interim, interimManifest, interimsOf } from './interim';
import { addMemberSteps, addSpareMembers } from './members';

const addInterimStep: StepKind = {
  ...addServersStep,
  title: tr('Add {count} interim {role} on the new Nodes, as {interim}'),
  before: [
    tr('The new Nodes have room and volumes for {count} interim and {count} final Pods of {role} at once.'),
  ],
  waitFor: tr('All {count} Pods are ready, and PD lists their stores as Up.'),
};

const emptyTitle = tr('Move the data of {role} to {interim}');

const scheduleStep: StepKind = {
  title: tr('Change {keys} for the new Pods'),
  before: [allHealthy],
  waitFor: tr('The change is saved.'),
  ifSkipped: tr('New Pods would start on the old Nodes again.'),
  undo: tr('This cannot be undone directly. To go back, plan a new change that leads to the old manifests.'),
  isFinal: true,
  minutes: 2,
};

const refillStep: StepKind = {
  ...addInterimStep,
  title: tr('Add {count} final {role} on the new Nodes'),
  before: [tr('No volume claim of the old Pods is left, and no Pod is Pending or restarting.')],
};

const returnTitle = tr('Move the data of {role} from {interim} to the final Pods');

const cleanUpStep: StepKind = {
  ...scheduleStep,
  title: tr('Delete {interim}'),
  before: [tr('All of them are Tombstone or gone.')],
  waitFor: tr(
    'Its volume claims are gone. Retained volumes stay until you delete them, also those of the old Pods.',
  ),
  ifSkipped: tr('An object without Pods stays, and its volumes remain in use.'),
  isCleanUp: true,
};

const pdRestarts = tr(
  'The change is saved. Go on at once, because the first Pod of PD restarts now and may stay Pending.',
);

const oldPodsGone = tr('The old stores are Tombstone, and their Pods are gone.');

const certificates = tr(
  'The TLS Secrets for {interim} exist. Their certificates name its Services, and come from the cluster’s CA.',
);

const severalPdMoves: RefusalKind = {
  reason: tr('The Pods of PD must be replaced in {names}. Each would lose a member at the same time.'),
  instead: tr('Move the PD of one TidbCluster at a time, each as a change of its own.'),
};

/** Returns true if a replaced set of stores also shrinks. It then shrinks first, under the checks of any scale-in. */
export function shrinksBeforeMove({ difference }: Runbook): boolean {
  return interimsOf(difference).some(({ move, ids }) => ids.length < move.oldSet.instances.length);
}

/** Adds the steps that replace Pods. All sets share one patch, because a field of a TidbCluster can apply to them all. */
export const movePodsPhase: Phase = (runbook) => {
  const moves = podMovesOf(runbook.difference).filter(({ isReplaced }) => isReplaced);
  if (moves.length === 0) return;
  const interims = interimsOf(runbook.difference);
  const pdMoves = moves.filter(({ set }) => set.role === 'pd');
  if (pdMoves.length > 1 && runbook.difference.after.kind === 'tidbcluster') {
    const names = abbreviatedList(pdMoves.map(({ object }) => object.name));
    runbook.refuse(severalPdMoves, 'PD', { names }, pdMoves[1]?.changes[0]?.at);
  }
  for (const move of pdMoves) addSpareMembers(runbook, move);
  for (const interim of interims) addHandOverSteps(runbook, interim);
  addScheduleStep(runbook, interims);
  for (const move of pdMoves) addMemberSteps(runbook, move);
  for (const interim of interims) addReturnSteps(runbook, interim);
};

function originalOf({ move, path }: Interim): PodWorkload {
  return { object: move.object, path };
}

function draftOf({ move, object, ids }: Interim) {
  return {
    args: { count: ids.length, role: roleName(move.set.role), interim: object.name },
    at: move.changes.map(({ at }) => at),
  };
}

function nodesWith({ described }: Runbook, ids: readonly string[]): Node[] {
  return described.nodes.filter(({ id }) => ids.includes(id));
}

/** Returns the parts of a step that scales a set to 0. */
function emptying(runbook: Runbook, title: Template, pods: PodWorkload, ids: readonly string[]) {
  return {
    kind: { ...storePodsStepOf(runbook.described), title },
    commands: [scalePods(pods, 0), waitUntilGone(pods)],
    operations: scaleInOperations(runbook, nodesWith(runbook, ids)),
  };
}

function addHandOverSteps(runbook: Runbook, interim: Interim): void {
  const { difference, state, deployer, described } = runbook;
  const { object, set } = interim.move;
  const changes = changesByReplacement(difference).filter(({ sets }) => sets.includes(set));
  const original = mergePatch(state.objects.get(objectKey(object)), patchOf(changes));
  const creation: Action = {
    ...createObject(interim.object, interimManifest(interim, original)),
    undo: () => [scalePods(interim, 0), waitUntilGone(interim), ...removalOf(interim)],
  };
  const draft = draftOf(interim);
  runbook.add({
    ...draft,
    kind: addInterimStep,
    before: [...(described.hasTls ? [message(certificates, draft.args)] : []), ...prerequisites([], changes)],
    commands: [creation, deployer.show],
    operations: [runbook.operation('scaleOut', { joins: nodesWith(runbook, interim.ids), endsAtOnce: true })],
  });
  const present = runbook.presentInstances(difference.after.instances).map(({ id }) => id);
  const leaving = set.instances.filter((id) => present.includes(id));
  runbook.add({ ...draft, ...emptying(runbook, emptyTitle, originalOf(interim), leaving) });
}

function addScheduleStep(runbook: Runbook, interims: readonly Interim[]): void {
  const { difference, deployer } = runbook;
  const manifests = changesByReplacement(difference);
  const replaced = replacedPods(difference);
  const touched = manifests
    .flatMap(({ what, sets }) => (what === 'pods' ? sets : []))
    .flatMap(({ instances }) => instances);
  const restarted = difference.after.instances.filter(
    ({ id }) => touched.includes(id) && !replaced.includes(id),
  );
  // While TiDB Operator v1 scales a StatefulSet, it keeps the old template of the Pods (pkg/manager/member,
  // tikv_upgrader.go). So the empty StatefulSet is deleted. TiDB Operator v2 has none, and deletes the claims itself.
  const leftovers = interims
    .map(originalOf)
    .flatMap((pods) => (pods.path.length === 0 ? [] : [deleteStatefulSet(pods, 'gone'), deleteClaims(pods)]));
  runbook.add({
    kind: podMovesOf(difference).some(
      ({ set, isReplaced, changes }) =>
        isReplaced && set.role === 'pd' && changes.some(({ what }) => what === 'pods'),
    )
      ? { ...scheduleStep, waitFor: pdRestarts }
      : scheduleStep,
    args: { keys: abbreviatedList([...new Set(manifests.map(({ path }) => path.join('.')))]) },
    before: [...(interims.length > 0 ? [message(oldPodsGone)] : []), ...prerequisites([], manifests)],
    commands: [...deployer.edit({ manifests }, []), ...leftovers],
    operations: runbook.restart(restarted),
    at: manifests.map(({ at }) => at),
  });
}

function addReturnSteps(runbook: Runbook, interim: Interim): void {
  const ids = interim.move.set.instances;
  const wanted = runbook.sides.wanted.described.stores.filter(({ node }) => ids.includes(node.id));
  takeWantedCapacities(runbook, new Set(ids));
  runbook.described = withFigures(runbook.described, ({ node, store }) => ({
    labels: (wanted.find((one) => one.node.id === node.id)?.store ?? store).labels,
  }));
  const draft = draftOf(interim);
  runbook.add({
    ...draft,
    kind: refillStep,
    commands: [scalePods(originalOf(interim), ids.length), runbook.deployer.show],
    operations: [
      runbook.configureOperation('set'),
      runbook.operation('scaleOut', { joins: nodesWith(runbook, ids), endsAtOnce: true }),
    ],
  });
  runbook.add({ ...draft, ...emptying(runbook, returnTitle, interim, interim.ids) });
  runbook.add({ ...draft, kind: cleanUpStep, commands: removalOf(interim) });
}

/** Returns the actions that delete an interim object without Pods. */
function removalOf(interim: Interim): Action[] {
  return [
    ...(interim.path.length === 0 ? [] : [deleteClaims(interim), showVolumes(interim)]),
    deleteObject(interim.object),
  ];
}
