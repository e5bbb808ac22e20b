/**
 * Writes the steps that move TiKV's copies, in an order that PD accepts: labels, new stores, stricter rules, and then
 * the removal of old stores. Only the last step waits for the data, so that no copy moves twice.
 */

import { message, tr } from '../../../base/messages/message';
import { withFigures } from '../../../model/description/with-stores';
import { changesPlacement } from '../../../model/difference/placement';
import { valueInForce } from '../../../model/difference/settings';
import { pdCommand } from '../../actions/pd-ctl';
import { saveRules } from '../../actions/pd-rules';
import { setPdSetting } from '../../actions/pd-settings';
import { countedNodes } from '../difference/phrases';
import { takeWantedPolicies } from '../parts';
import { allHealthy, type Draft, type Phase, type Runbook, type StepKind } from '../runbook';
import { deleteStaleLabels, widenedRules } from './labels';
import { setInPdStep } from './pd-settings';
import { ruleCommands } from './rule-commands';
import { addScaleInSteps, redeploy } from './scale-in';
import { addScaleOutSteps } from './scale-out';
import { restartStep } from './server-settings';

const relabelStep: StepKind = {
  ...restartStep,
  title: tr('Change the labels of {nodes}'),
  waitFor: tr('pd-ctl store shows the new labels.'),
  ifSkipped: tr('PD takes stores without a label to be in one place, and cannot keep copies apart by it.'),
};

const rulesStep: StepKind = {
  title: tr('Change the placement rules and policies'),
  before: [allHealthy, tr('You have saved today’s rules (pd-ctl config placement-rules rule-bundle load).')],
  waitFor: tr('pd-ctl config placement-rules show has the new rules.'),
  ifSkipped: tr('Copies and leaders stay where the old rules put them.'),
  undo: tr('Apply the old rules and policies. PD then moves the data back.'),
  minutes: 2,
};

const widenRulesStep: StepKind = {
  ...rulesStep,
  title: tr('Let the rules match both the old and the new labels'),
  ifSkipped: tr('A relabelled store matches no rule, and PD moves its data and leaders away.'),
};

const deleteLabelsStep: StepKind = {
  title: tr('Delete the old labels in PD'),
  before: [],
  waitFor: tr('pd-ctl store shows only the new labels.'),
  ifSkipped: tr(
    'PD keeps them. They still match rules, and with strictly-match-label no such store can start again.',
  ),
  undo: tr('Set the labels again.'),
  minutes: 1,
};

const nothingLeftToMove = tr(
  'PD has nothing left to move: pd-ctl operator show, region check miss-peer and region check extra-peer are empty.',
);

const risks = {
  missingFile: tr(
    'This plan removes today’s placement rules or policies, because their file is missing beside {path}. To keep them, copy the file there.',
  ),
  database: tr('The policy of the database {name} applies only to tables that are created later.'),
  inherited: tr(
    'Tables that were created in {name} keep its old policy, and TiDB does not drop a policy that is in use. Find them with SHOW PLACEMENT, and give each another policy or DEFAULT first.',
  ),
  unsized: tr(
    'It is not known how much of {name} moves with its policy. The time and the fill of the disks may be far off.',
  ),
};

/** A function that adds one step. If `waits` is true, the step lasts until PD has moved all data. */
type AddStep = (waits: boolean) => void;

export const placementPhase: Phase = (runbook) => {
  const { added, removed, relabelled, settings } = runbook.difference;
  const [joining = [], leaving = []] = [added, removed].map((instances) =>
    instances.filter(({ role }) => role === 'tikv'),
  );
  const current = runbook.cluster.view.config.replication;
  // Returns the new value of a replication setting, or undefined if it does not change.
  const changedValue = (name: string) => {
    const change = settings.find(({ role, key }) => role === 'pd' && key === `replication.${name}`);
    return change && (valueInForce(runbook.cluster.version, change, 'after') ?? '');
  };
  const settingSteps = (name: string, text: string | undefined, old: unknown): AddStep[] =>
    text === undefined || text === String(old)
      ? []
      : [(waits) => setReplication(runbook, name, text, String(old), waits)];
  const [levels, isolation] = [changedValue('location-labels'), changedValue('isolation-level')];
  // Clear the old isolation level first: it may no longer be a label, or may forbid the copies' new locations.
  const clearsIsolation =
    isolation === '' ||
    (isolation !== undefined && levels?.split(',').includes(current.isolationLevel) === false);
  // With strictly-match-label, a store does not start while its labels differ from PD's location labels. So turn the
  // setting off while the location labels change, and restore it at the end.
  const suspendsStrictLabels =
    current.strictlyMatchLabel && (levels !== undefined || changedValue('strictly-match-label') === 'false');
  const labelDeletions = deleteStaleLabels(runbook);
  // An isolation level needs a separate location for each copy. So a decrease of max-replicas comes before the new
  // isolation level, and an increase comes after it.
  const isolationSteps = settingSteps(
    'isolation-level',
    isolation,
    clearsIsolation ? '' : current.isolationLevel,
  );
  const replicaSteps = settingSteps('max-replicas', changedValue('max-replicas'), current.maxReplicas);
  const stepAdders: AddStep[] = [
    ...(suspendsStrictLabels ? settingSteps('strictly-match-label', 'false', true) : []),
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
    ...(labelDeletions.length === 0
      ? []
      : [
          (waits: boolean) =>
            addConfiguringStep(
              runbook,
              { kind: deleteLabelsStep, args: {}, commands: labelDeletions },
              waits,
            ),
        ]),
  ];
  // If old stores leave, their scale-in waits for the data. Otherwise the last of these steps does.
  const removesStores = runbook.nodesOf(leaving).length > 0;
  for (const addStep of stepAdders) addStep(addStep === stepAdders.at(-1) && !removesStores);
  runbook.hasPendingMoves = stepAdders.length > 0 && removesStores;
  // The old stores leave last, because they provide room while other stores are redeployed.
  redeploy(runbook);
  addScaleInSteps(runbook, leaving);
  const strict = changedValue('strictly-match-label') ?? `${current.strictlyMatchLabel}`;
  for (const addStep of settingSteps(
    'strictly-match-label',
    strict,
    current.strictlyMatchLabel && !suspendsStrictLabels,
  ))
    addStep(false);
};

/** Adds a step that changes PD's configuration. If `waits` is true, the step lasts until PD has moved all data. */
function addConfiguringStep(runbook: Runbook, draft: Draft, waits: boolean): void {
  runbook.add({
    ...draft,
    configures: waits ? 'apply' : 'set',
    kind: waits ? { ...draft.kind, waitFor: nothingLeftToMove } : draft.kind,
  });
}

/** Gives the stores in the runbook's current state their wanted labels. */
function takeWantedLabels(runbook: Runbook): void {
  const wantedLabelsById = new Map(
    runbook.sides.wanted.description.stores.map(({ node, store }) => [node.id, store.labels]),
  );
  runbook.cluster = withFigures(runbook.cluster, ({ node, store }) => ({
    labels: wantedLabelsById.get(node.id) ?? store.labels,
  }));
}

/** Adds the steps that change store labels. A store reports its labels when it starts, so the file must be edited. */
function relabel(runbook: Runbook, waits: boolean): void {
  const { relabelled } = runbook.difference;
  const widened = widenedRules(runbook);
  if (widened.length > 0)
    addConfiguringStep(runbook, { kind: widenRulesStep, args: {}, commands: [saveRules(widened)] }, false);
  const isMixed = new Set(relabelled.map(({ role }) => role)).size > 1;
  const args = { nodes: isMixed ? 'TiKV, TiFlash' : countedNodes(runbook.difference, relabelled) };
  const commands = [...runbook.deployer.edit({ relabelled }, relabelled), pdCommand('store')];
  // The step points at the first line of each relabelled instance.
  const at = relabelled.map(({ head }) => head);
  addConfiguringStep(
    runbook,
    { kind: relabelStep, args, commands, operations: runbook.restart(relabelled), at },
    waits,
  );
}

/**
 * Adds a step for a replication setting. PD applies such a setting only to its default rule, not to the rules of
 * placement policies.
 */
function setReplication(runbook: Runbook, name: string, text: string, old: string, waits: boolean): void {
  const key = `replication.${name}`;

  const commands = [setPdSetting(key, text)];
  // On Kubernetes this also relabels the stores, because TiDB Operator copies PD's location labels from the Nodes.
  if (name === 'location-labels' && runbook.cluster.isKubernetes) takeWantedLabels(runbook);
  const oldText = runbook.state.pdSettings.has(key) ? old || "''" : '?';
  const args = { keys: `${name} = ${text || "''"}`, old: `${name} = ${oldText}` };
  const at = runbook.difference.settings.filter((one) => one.key === key).map((one) => one.at);
  addConfiguringStep(runbook, { kind: { ...setInPdStep, before: [allHealthy] }, args, commands, at }, waits);
}

function changeRules(runbook: Runbook, waits: boolean): void {
  const { policies, ruleFiles, attached, droppedRules, droppedPolicies } = runbook.difference.placement;
  const { path, placement } = runbook.difference.after;
  if (
    (droppedRules.length > 0 && !placement?.ruleFiles.length) ||
    (droppedPolicies.length > 0 && !placement?.statesPolicies)
  )
    runbook.risks.push(message(risks.missingFile, { path }));
  for (const { kind, name, partition } of attached.map(({ target }) => target)) {
    const dropsPolicy = runbook.difference.placement.droppedPolicies.length > 0;
    if (kind === 'DATABASE')
      runbook.risks.push(message(dropsPolicy ? risks.inherited : risks.database, { name }));
    else if (kind === 'RANGE' || partition !== undefined)
      runbook.risks.push(message(risks.unsized, { name }));
  }
  takeWantedPolicies(runbook.parts);
  const at = [
    ...policies.map(({ policy }) => policy.at),
    ...attached.map((one) => one.at),
    ...ruleFiles.map(({ rules }) => rules[0]?.at),
  ];
  const commands = ruleCommands(runbook);
  if (commands.length > 0) addConfiguringStep(runbook, { kind: rulesStep, args: {}, commands, at }, waits);
}
