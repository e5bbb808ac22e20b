/**
 * Writes the steps that move TiKV's copies, in an order that PD accepts: labels, new stores, stricter rules, and then
 * the removal of old stores. Only the last step waits for the data, so that no copy moves twice.
 */

import { tr } from '../../../base/messages/message';
import { changesPlacement } from '../../../model/difference/placement';
import type { Phase, StepKind } from '../runbook';
import { followsRules } from '../state';
import { deleteStaleLabels } from './labels';
import { setInPdStep } from './pd-settings';
import { placeByRules } from './placement-by-rules';
import { changedReplication, changeRules, setReplication } from './placement-steps';
import { addLabelDeletions, addPostponedRestart, relabel } from './relabel';
import { addScaleInSteps, redeploy } from './scale-in';
import { addScaleOutSteps } from './scale-out';

/** A function that adds one step. If `waits` is true, the step lasts until PD has moved all data. */
type AddStep = (waits: boolean) => void;

const suspendingStep: StepKind = {
  ...setInPdStep,
  title: tr('Set {keys} in PD, so that it accepts the labels while they change'),
  ifSkipped: tr(
    'PD refuses each store whose labels differ from location-labels, so that store cannot start.',
  ),
};

const resumingStep: StepKind = {
  ...setInPdStep,
  ifSkipped: tr('PD goes on accepting stores whose labels differ from location-labels.'),
};

export const placementPhase: Phase = (runbook) => {
  const name = 'strictly-match-label';
  const isStrict = runbook.described.view.config.replication.strictlyMatchLabel;
  const wanted = changedReplication(runbook, name) ?? `${isStrict}`;
  const changesLevels = changedReplication(runbook, 'location-labels') !== undefined;
  const isSuspended = isStrict && (wanted === 'false' || changesLevels);
  if (isSuspended)
    setReplication(runbook, name, 'false', 'true', false, changesLevels ? suspendingStep : setInPdStep);
  (followsRules(runbook.difference) ? placeByRules : placeBySettings)(runbook);
  addPostponedRestart(runbook);
  const meanwhile = `${isStrict && !isSuspended}`;
  if (wanted !== meanwhile)
    setReplication(runbook, name, wanted, meanwhile, false, isSuspended ? resumingStep : setInPdStep);
};

/** Writes the steps while PD's settings decide the copies of the main data. */
const placeBySettings: Phase = (runbook) => {
  const { added, removed, relabelled } = runbook.difference;
  const [joining = [], leaving = []] = [added, removed].map((instances) =>
    instances.filter(({ role }) => role === 'tikv'),
  );
  const current = runbook.described.view.config.replication;
  const changedValue = (name: string) => changedReplication(runbook, name);
  const settingSteps = (name: string, text: string | undefined, old: unknown): AddStep[] =>
    text === undefined || text === String(old)
      ? []
      : [(waits) => setReplication(runbook, name, text, String(old), waits)];
  const [levels, isolation] = [changedValue('location-labels'), changedValue('isolation-level')];
  // Clear the old isolation level first: it may no longer be a label, or may forbid the copies' new locations.
  const clearsIsolation =
    isolation === '' ||
    (isolation !== undefined && levels?.split(',').includes(current.isolationLevel) === false);
  // An isolation level needs a separate location for each copy. So a decrease of max-replicas comes before the new
  // isolation level, and an increase comes after it.
  const isolationSteps = settingSteps(
    'isolation-level',
    isolation,
    clearsIsolation ? '' : current.isolationLevel,
  );
  const replicaSteps = settingSteps('max-replicas', changedValue('max-replicas'), current.maxReplicas);
  const stepAdders: AddStep[] = [
    ...(clearsIsolation ? settingSteps('isolation-level', '', current.isolationLevel) : []),
    ...(relabelled.length === 0 ? [] : [(waits: boolean) => relabel(runbook, waits)]),
    ...settingSteps('location-labels', levels, current.locationLabels),
    ...(joining.length === 0 ? [] : [(waits: boolean) => addScaleOutSteps(runbook, joining, waits)]),
    ...(Number(changedValue('max-replicas')) < current.maxReplicas
      ? [...replicaSteps, ...isolationSteps]
      : [...isolationSteps, ...replicaSteps]),
    ...(changesPlacement(runbook.difference.placement)
      ? [(waits: boolean) => changeRules(runbook, waits)]
      : []),
    ...(deleteStaleLabels(runbook).length === 0
      ? []
      : [(waits: boolean) => addLabelDeletions(runbook, waits)]),
  ];
  // If old stores leave, their scale-in waits for the data. Otherwise the last of these steps does.
  const removesStores = runbook.nodesOf(leaving).length > 0;
  for (const addStep of stepAdders) addStep(addStep === stepAdders.at(-1) && !removesStores);
  runbook.hasPendingMoves = stepAdders.length > 0 && removesStores;
  // The old stores leave last, because they provide room while other stores are redeployed.
  redeploy(runbook);
  addScaleInSteps(runbook, leaving);
};
