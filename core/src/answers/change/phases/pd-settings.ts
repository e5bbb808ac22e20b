/** Changes PD's scheduling and replication settings with pd-ctl. PD reads them from its file only at its first start. */

import { tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { coveredValue } from '../../../base/secrets/in-tree';
import { withSetting } from '../../../model/description/settings/with-setting';
import type { Difference } from '../../../model/difference/difference';
import {
  isPersistedByPd,
  notSettableByPdCtl,
  type SettingChange,
  valueInForce,
} from '../../../model/difference/settings';
import type { Action } from '../../actions/action';
import { setPdSetting } from '../../actions/pd-settings';
import type { RefusalKind, Runbook, StepKind } from '../runbook';

export const setInPdStep: StepKind = {
  title: tr('Set {keys} in PD'),
  before: [],
  waitFor: tr('pd-ctl config show has the new value.'),
  ifSkipped: tr('Nothing changes: PD reads this from its file only when the cluster is created.'),
  undo: tr('Set it back: {old}.'),
  minutes: 1,
};

const recordStep: StepKind = {
  title: tr('Write PD’s new settings into the deployed topology'),
  before: [],
  waitFor: tr('The change is saved, and all PD members are Up.'),
  ifSkipped: tr('The cluster works, but its topology differs from the settings in effect.'),
  undo: tr('Write the old values.'),
  minutes: 1,
};

const refusals = {
  noDefault: {
    reason: tr('The default of {subject} is unknown, so it cannot be set back.'),
    instead: tr('Write the value that you want into the new file.'),
  },
  notSettable: {
    reason: tr(
      '{subject} has no effect in the file of a running cluster, and pd-ctl config set does not take it.',
    ),
    instead: tr('Keep it as it is here. Use pd-ctl scheduler, pd-ctl store limit or placement rules.'),
  },
} satisfies Record<string, RefusalKind>;

/** Matches the settings that make PD move copies. Their steps are written in placement.ts. */
const placementKeys = /^replication\.(?:max-replicas|location-labels|isolation-level|strictly-match-label)$/;

/** Adds one step that applies `changes` in order. A rollback restores only the changes in `restored`. */
export function setInPd(
  runbook: Runbook,
  kind: StepKind,
  changes: readonly SettingChange[],
  restored = changes,
): void {
  const commands = changes.flatMap((change): Action[] => {
    const text = valueInForce(runbook.described.version, change, 'after');
    if (text === undefined) runbook.refuse(refusals.noDefault, change.key, {}, change.at);
    if (text === undefined || change.isInForce) return [];
    const action = setPdSetting(change.key, text);
    return [restored.includes(change) ? action : { ...action, undo: () => [] }];
  });
  if (commands.length === 0) return;
  // The old values for the rollback text, with secrets masked.
  const oldValues = restored
    .map(({ key }) => `${key} = ${coveredValue(key, runbook.state.pdSettings.get(key) ?? '?') || "''"}`)
    .join(', ');
  runbook.add({
    kind,
    args: { keys: abbreviatedList(changes.map(({ key }) => key)), old: oldValues },
    commands,
    configures: 'set',
    at: changes.map(({ at }) => at),
  });
}

/** Adds a step for the settings that PD persists and that move no copies. */
export function addPdSettingsStep(runbook: Runbook, settings: readonly SettingChange[]): void {
  const changes = settings.filter(
    (change) =>
      isPersistedByPd(change) &&
      !placementKeys.test(change.key) &&
      !change.key.startsWith('replication-mode.'),
  );
  for (const { key, at } of changes)
    if (notSettableByPdCtl.test(key)) runbook.refuse(refusals.notSettable, key, {}, at);
  // If PD would refuse a value now, set it last. PD validates after each value, so the refused value may become valid
  // once the others are set.
  const refusedRank = (change: SettingChange) =>
    Number(
      !withSetting(
        runbook.described,
        change.key,
        valueInForce(runbook.described.version, change, 'after') ?? '',
      ).ok,
    );
  setInPd(
    runbook,
    setInPdStep,
    changes
      .filter(({ key }) => !notSettableByPdCtl.test(key))
      .sort((a, b) => refusedRank(a) - refusedRank(b)),
  );
}

/** Adds a step that updates the deployed files, so that they match the new settings persisted in PD. */
export function recordPdSettings(runbook: Runbook, difference: Difference): void {
  const { deployer, described } = runbook;
  const allPdSettings = difference.settings.filter(({ role }) => role === 'pd');
  const persisted = allPdSettings.filter(isPersistedByPd);
  // On Kubernetes, skip the step if other PD settings change too. A manifest has all of PD's settings in one value,
  // and the step for those other settings has already written that value.
  if (persisted.length === 0 || (described.isKubernetes && persisted.length < allPdSettings.length)) return;
  const manifests = difference.manifests.filter(
    ({ what, sets }) => what === 'config' && sets[0]?.role === 'pd',
  );
  const restarted = difference.after.instances.filter(
    (instance) => instance.role === 'pd' && deployer.restartsOnEdit(instance),
  );
  const commands = deployer.edit({ settings: persisted, manifests }, []);
  if (commands.length > 0)
    runbook.add({
      kind: recordStep,
      args: {},
      commands,
      operations: runbook.restart(restarted),
      at: persisted.map(({ at }) => at),
    });
}
