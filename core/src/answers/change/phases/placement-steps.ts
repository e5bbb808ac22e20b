/** Writes the single steps that change PD's replication settings and placement rules. */

import { message, tr } from '../../../base/messages/message';
import { withFigures } from '../../../model/description/with-stores';
import { valueInForce } from '../../../model/difference/settings';
import { setPdSetting } from '../../actions/pd-settings';
import { takeWantedPolicies } from '../parts';
import { allHealthy, type Runbook, type StepDraft, type StepKind } from '../runbook';
import { setInPdStep } from './pd-settings';
import { ruleCommands } from './rule-commands';

export const rulesStep: StepKind = {
  title: tr('Change the placement rules and policies'),
  before: [allHealthy, tr('You have saved today’s rules (pd-ctl config placement-rules rule-bundle load).')],
  waitFor: tr('pd-ctl config placement-rules show has the new rules.'),
  ifSkipped: tr('Replicas and leaders stay where the old rules put them.'),
  undo: tr('Apply the old rules and policies. PD then moves the data back.'),
  minutes: 2,
};

const nothingLeftToMove = tr(
  'PD has nothing left to move: pd-ctl operator show, region check miss-peer and region check extra-peer are empty.',
);

const risks = {
  missingFile: tr(
    'This change plan removes today’s placement rules or policies, because their file is missing beside {path}. To keep them, copy the file there.',
  ),
  database: {
    ...tr('The policy of the database {name} applies only to tables that are created later.'),
    short: tr('The policy of the database {name} reaches only new tables'),
  },
  inherited: tr(
    'Tables that were created in {name} keep its old policy, and TiDB does not drop a policy that is in use. Find them with SHOW PLACEMENT, and give each another policy or DEFAULT first.',
  ),
  unsized: tr(
    'It is not known how much of {name} moves with its policy. The time and the disk usage may be far off.',
  ),
};

/** Returns the new value of a replication setting, or undefined if it does not change. */
export function changedReplication({ difference, described }: Runbook, name: string): string | undefined {
  const change = difference.settings.find(({ role, key }) => role === 'pd' && key === `replication.${name}`);
  return change && (valueInForce(described.version, change, 'after') ?? '');
}

/** Adds a step that changes PD's configuration. If `waits` is true, the step lasts until PD has moved all data. */
export function addConfiguringStep(runbook: Runbook, draft: StepDraft, waits: boolean): void {
  runbook.add({
    ...draft,
    configures: waits ? 'apply' : 'set',
    kind: waits ? { ...draft.kind, waitFor: nothingLeftToMove } : draft.kind,
  });
}

/** Gives the stores in the runbook's current state their wanted labels. */
export function takeWantedLabels(runbook: Runbook): void {
  const wantedLabelsById = new Map(
    runbook.sides.wanted.described.stores.map(({ node, store }) => [node.id, store.labels]),
  );
  runbook.described = withFigures(runbook.described, ({ node, store }) => ({
    labels: wantedLabelsById.get(node.id) ?? store.labels,
  }));
}

/**
 * Adds a step for a replication setting. PD applies such a setting only to its default rule, not to the rules of
 * placement policies.
 */
export function setReplication(
  runbook: Runbook,
  name: string,
  text: string,
  old: string,
  waits: boolean,
  kind = setInPdStep,
): void {
  const key = `replication.${name}`;
  const commands = [setPdSetting(key, text)];
  // On Kubernetes this also relabels the stores, because TiDB Operator copies PD's location labels from the Nodes.
  if (name === 'location-labels' && runbook.described.isKubernetes) takeWantedLabels(runbook);
  const oldText = runbook.state.pdSettings.has(key) ? old || "''" : '?';
  const args = { keys: `${name} = ${text || "''"}`, old: `${name} = ${oldText}` };
  const at = runbook.difference.settings.filter((one) => one.key === key).map((one) => one.at);
  addConfiguringStep(runbook, { kind: { ...kind, before: [allHealthy] }, args, commands, at }, waits);
}

/** Adds the step that brings the rules and policies to their wanted state, if they are not in it. */
export function changeRules(runbook: Runbook, waits: boolean): void {
  const draft = rulesDraft(runbook);
  if (draft.commands.length > 0) addConfiguringStep(runbook, draft, waits);
}

/** Returns that step, and adds its risks. The caller must add it next. */
export function rulesDraft(runbook: Runbook): StepDraft {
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
  return { kind: rulesStep, args: {}, commands: ruleCommands(runbook), at };
}
