/** Writes the steps that change the labels of stores, by a restart or with pd-ctl. */

import { tr } from '../../../base/messages/message';
import { pdCommand } from '../../actions/pd-ctl';
import { saveRules } from '../../actions/pd-rules';
import { countedNodes } from '../difference/phrases';
import { sparesOne } from '../judge/restarts';
import type { Runbook, StepDraft, StepKind } from '../runbook';
import { followsRules } from '../state';
import {
  assumedLocations,
  deleteStaleLabels,
  labelLeavingStores,
  onlyAddsLabels,
  setLabelsInPd,
  widenedRules,
} from './labels';
import { addConfiguringStep, rulesStep } from './placement-steps';
import { restartStep } from './server-settings';

const relabelStep: StepKind = {
  ...restartStep,
  title: tr('Change the labels of {nodes}'),
  waitFor: tr('pd-ctl store shows the new labels.'),
  ifSkipped: tr(
    'PD treats stores without a label as being in one location, and cannot keep replicas apart by that label.',
  ),
};

const labelOnlineStep: StepKind = {
  title: tr('Give the stores their new labels in PD, without a restart'),
  before: [],
  waitFor: relabelStep.waitFor,
  ifSkipped: relabelStep.ifSkipped,
  undo: tr('Do the same with the old values.'),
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
    'PD keeps the old labels. They still match placement rules, and with strictly-match-label a store that has one cannot start again.',
  ),
  undo: tr('Set the labels again.'),
  minutes: 1,
};

/** Returns true if the relabelled stores can restart only once the Regions have their new copies. */
function restartsLast({ sides: { today, wanted }, difference }: Runbook): boolean {
  return (
    difference.relabelled.length > 0 &&
    !sparesOne('tikv', today.described) &&
    sparesOne('tikv', wanted.described)
  );
}

/** Returns the step that edits the labels in the topology and restarts the stores, which then report them to PD. */
function restartDraft(runbook: Runbook): StepDraft {
  const { relabelled } = runbook.difference;
  const isMixed = new Set(relabelled.map(({ role }) => role)).size > 1;
  return {
    kind: relabelStep,
    args: { nodes: isMixed ? 'TiKV, TiFlash' : countedNodes(runbook.difference, relabelled) },
    before: assumedLocations(runbook),
    commands: [
      ...labelLeavingStores(runbook),
      ...runbook.deployer.edit({ relabelled }, relabelled),
      pdCommand('store'),
    ],
    operations: runbook.restart(relabelled),
    at: relabelled.map(({ head }) => head),
  };
}

/**
 * Adds the steps after which PD has the new labels. Labels that are only added for rules need no restart, because PD
 * keeps a label that a store does not report.
 */
export function relabel(runbook: Runbook, waits: boolean): void {
  const { relabelled } = runbook.difference;
  if (relabelled.length === 0) return;
  const widened = widenedRules(runbook);
  if (widened.length > 0)
    addConfiguringStep(runbook, { kind: widenRulesStep, args: {}, commands: [saveRules(widened)] }, false);
  const isPostponed = restartsLast(runbook);
  if (isPostponed || (followsRules(runbook.difference) && onlyAddsLabels(runbook))) {
    const edits = isPostponed ? [] : runbook.deployer.edit({ relabelled }, []);
    const commands = [...setLabelsInPd(runbook), ...edits, pdCommand('store')];
    const at = relabelled.map(({ head }) => head);
    addConfiguringStep(
      runbook,
      { kind: labelOnlineStep, args: {}, before: assumedLocations(runbook), commands, at },
      waits,
    );
  } else addConfiguringStep(runbook, restartDraft(runbook), waits);
}

/** Adds the restart that `relabel` has postponed, if there is one. */
export function addPostponedRestart(runbook: Runbook): void {
  if (restartsLast(runbook)) runbook.add(restartDraft(runbook));
}

/** Adds a step that deletes the labels which the wanted files no longer have, if there are any. */
export function addLabelDeletions(runbook: Runbook, waits: boolean): void {
  const commands = deleteStaleLabels(runbook);
  if (commands.length > 0) addConfiguringStep(runbook, { kind: deleteLabelsStep, args: {}, commands }, waits);
}
