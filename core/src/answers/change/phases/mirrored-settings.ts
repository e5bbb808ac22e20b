/**
 * Handles `max-replicas`, `isolation-level` and `location-labels` while placement rules decide the copies. The first two
 * then place nothing, so a plan leaves them alone, and PD may have other values than the files.
 */

import { tr } from '../../../base/messages/message';
import type { PdRule } from '../../../engines/placement/model/rule';
import { copiesUnder } from '../../../model/description/placement/main-rules';
import { hasPdSetting } from '../../../model/description/settings/pd-config';
import { type ReplicationEdit, setBesideRules } from '../../actions/pd-default-rule';
import { ruleKey } from '../../actions/pd-rules';
import type { RefusalKind, Runbook, StepKind } from '../runbook';
import { ownsDefaultRule } from '../state';
import { setInPdStep } from './pd-settings';
import { changedReplication, setReplication, takeWantedLabels } from './placement-steps';

const besideRulesStep: StepKind = {
  ...setInPdStep,
  before: [
    tr(
      'PD accepts these settings only while the rule pd/default matches its current ones. So the commands save a matching rule, override it so that no data moves, and restore the rules at the end. If one command fails, run them all again.',
    ),
  ],
  minutes: 2,
};

const tooFewStores = tr(
  'PD refuses to remove a store if fewer than max-replicas would be left, whatever the rules say.',
);

const staysLocked = tr(
  'PD’s settings may differ from the rule pd/default, and PD then refuses to change them.',
);

const outranked: RefusalKind = {
  reason: tr('Placement rules control the replicas, so a new {subject} alone changes nothing.'),
  instead: tr('Change count or isolation_level in the file of the rules too.'),
};

/** Refuses a new `max-replicas` or `isolation-level` that differs from the `rules`, which the change leaves alone. */
export function refuseOutranked(runbook: Runbook, rules: readonly PdRule[]): void {
  const valuesInRules = {
    'max-replicas': [rules, rules.filter(({ role }) => role !== 'learner')].map(
      (some) => `${copiesUnder(some)}`,
    ),
    'isolation-level': rules.map(({ isolationLevel }) => isolationLevel),
  };
  for (const [name, values] of Object.entries(valuesInRules)) {
    const change = runbook.difference.settings.find(({ key }) => key === `replication.${name}`);
    if (change?.after !== undefined && !change.isInForce && !values.includes(change.after))
      runbook.refuse(outranked, name, {}, change.at);
  }
}

/** Returns the rules as PD has them. The model leaves out an isolation level whose labels are unknown. */
export function rulesInPd({ start, sides }: Runbook, rules: readonly PdRule[]): PdRule[] {
  const { openIsolation } = sides.today.described;
  return rules.map(
    (rule) =>
      (start.described.rules?.rules.includes(rule) &&
        openIsolation.find((one) => ruleKey(one) === ruleKey(rule))) ||
      rule,
  );
}

function editOf({ state }: Runbook, name: string, text: string): ReplicationEdit {
  return { name, text, old: state.pdSettings.get(`replication.${name}`) ?? text };
}

function addStep(
  runbook: Runbook,
  edits: readonly ReplicationEdit[],
  ifSkipped = besideRulesStep.ifSkipped,
): void {
  const listOf = (field: 'text' | 'old') =>
    edits.map((edit) => `${edit.name} = ${edit[field] || "''"}`).join(', ');
  runbook.add({
    kind: { ...besideRulesStep, ifSkipped },
    args: { keys: listOf('text'), old: listOf('old') },
    commands: [setBesideRules(edits, rulesInPd(runbook, runbook.described.rules?.rules ?? []))],
    configures: 'set',
    at: runbook.difference.settings
      .filter(({ key }) => edits.some(({ name }) => key === `replication.${name}`))
      .map(({ at }) => at),
  });
}

/** Sets `location-labels`, which TiDB Operator and `strictly-match-label` use whatever the rules say. */
export function setLocationLabels(runbook: Runbook): void {
  const text = changedReplication(runbook, 'location-labels');
  const { locationLabels, isolationLevel } = runbook.described.view.config.replication;
  if (text === undefined || text === `${locationLabels}`) return;
  const isRuled = ownsDefaultRule(runbook.difference.before);
  // PD refuses an isolation level outside the labels. Under rules, any old label may be its level.
  const possibleLevels = isRuled ? locationLabels : [isolationLevel];
  const clearsIsolation = possibleLevels.some((level) => level !== '' && !text.split(',').includes(level));
  const edits = [
    ...(clearsIsolation ? [editOf(runbook, 'isolation-level', '')] : []),
    editOf(runbook, 'location-labels', text),
  ];
  if (isRuled) {
    if (runbook.described.isKubernetes) takeWantedLabels(runbook);
    addStep(runbook, edits);
  } else for (const edit of edits) setReplication(runbook, edit.name, edit.text, edit.old, false);
}

/** Lowers `max-replicas` if it would keep the old stores from leaving. */
export function lowerMaxReplicas(runbook: Runbook): void {
  const stores = runbook.sides.wanted.described.nodes.filter(({ role }) => role === 'tikv').length;
  const wanted = runbook.difference.after.replication.maxReplicas.value;
  if (wanted <= stores && stores < runbook.described.view.config.replication.maxReplicas)
    addStep(runbook, [editOf(runbook, 'max-replicas', `${wanted}`)], tooFewStores);
}

/** Gives PD the settings of the wanted files, if these decide the copies from now on. */
export function followSettingsAgain(runbook: Runbook): void {
  const { before, after } = runbook.difference;
  if (ownsDefaultRule(after)) return;
  const { maxReplicas, isolationLevel } = after.replication;
  // PD's value is certain if a dump shows it, or if an earlier step has set it.
  const isCertain = (key: string) =>
    before.running?.state.config !== undefined ||
    runbook.start.pdSettings.get(key) !== runbook.state.pdSettings.get(key);
  const edits = [
    editOf(runbook, 'max-replicas', `${maxReplicas.value}`),
    editOf(runbook, 'isolation-level', isolationLevel.value),
  ].filter(
    ({ name, text, old }) =>
      (!isCertain(`replication.${name}`) || text !== old) &&
      hasPdSetting(runbook.described.version, `replication.${name}`),
  );
  if (edits.length > 0) addStep(runbook, edits, staysLocked);
}
