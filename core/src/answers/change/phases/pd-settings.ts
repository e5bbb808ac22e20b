/** Changes PD's scheduling and replication settings with pd-ctl. PD reads them from its file only at its first start. */

import { tr } from '../../../base/messages/message';
import { coveredValue } from '../../../base/secrets/in-tree';
import { withSetting } from '../../../model/description/with-setting';
import type { Action } from '../../actions/action';
import { setPdSetting } from '../../actions/pd-settings';
import { listed } from '../../conditions/name-lists';
import type { Difference } from '../difference/difference';
import type { SettingChange } from '../difference/settings';
import { isPersisted, notPlain, valueInForce } from '../difference/settings';
import type { RefusalKind, Runbook, StepKind } from '../runbook';

export const pdSetting: StepKind = {
  title: tr('Set {keys} in PD'),
  before: [],
  waitFor: tr('pd-ctl config show has the new value.'),
  ifSkipped: tr('Nothing changes: PD reads this from its file only when the cluster is created.'),
  undo: tr('Set it back: {old}.'),
  minutes: 1,
};

const recording: StepKind = {
  title: tr('Write PD’s new settings into the deployed topology'),
  before: [],
  waitFor: tr('The change is saved, and all PD members are Up.'),
  ifSkipped: tr('The cluster works, but its topology says something else than what is in force.'),
  undo: tr('Write the old values.'),
  minutes: 1,
};

const refused = {
  noDefault: {
    reason: tr('The default of {subject} is unknown, so it cannot be set back.'),
    instead: tr('Write the value that you want into the new file.'),
  },
  notPlain: {
    reason: tr(
      '{subject} has no effect in the file of a running cluster, and pd-ctl config set does not take it.',
    ),
    instead: tr('Keep it as it is here. Use pd-ctl scheduler, pd-ctl store limit or placement rules.'),
  },
} satisfies Record<string, RefusalKind>;

/** Matches the settings that move copies. The phase `placement` decides when they change. */
const placing = /^replication\.(?:max-replicas|location-labels|isolation-level|strictly-match-label)$/;

/** Adds one step that applies `changes` in order. A rollback restores only the changes in `restored`. */
export function setInPd(
  book: Runbook,
  kind: StepKind,
  changes: readonly SettingChange[],
  restored = changes,
): void {
  const commands = changes.flatMap((change): Action[] => {
    const text = valueInForce(book.cluster.version, change, 'after');
    if (text === undefined) book.refuse(refused.noDefault, change.key, {}, change.at);
    if (text === undefined || change.isInForce) return [];
    const action = setPdSetting(change.key, text);
    return [restored.includes(change) ? action : { ...action, undo: () => [] }];
  });
  if (commands.length === 0) return;
  const old = restored
    .map(({ key }) => `${key} = ${coveredValue(key, book.state.pdSettings.get(key) ?? '?') || "''"}`)
    .join(', ');
  book.add({
    kind,
    args: { keys: listed(changes.map(({ key }) => key)), old },
    commands,
    configures: 'set',
    at: changes.map(({ at }) => at),
  });
}

/** Adds a step for the settings that PD persists and that move no copies. */
export function pdSettings(book: Runbook, settings: readonly SettingChange[]): void {
  const changes = settings.filter(
    (one) => isPersisted(one) && !placing.test(one.key) && !one.key.startsWith('replication-mode.'),
  );
  for (const { key, at } of changes) if (notPlain.test(key)) book.refuse(refused.notPlain, key, {}, at);
  // PD validates after each value. A value that it refuses now may be valid after the others, so it comes last.
  const isRefused = (one: SettingChange) =>
    Number(!withSetting(book.cluster, one.key, valueInForce(book.cluster.version, one, 'after') ?? '').ok);
  setInPd(
    book,
    pdSetting,
    changes.filter(({ key }) => !notPlain.test(key)).sort((a, b) => isRefused(a) - isRefused(b)),
  );
}

/** Adds a step that writes the changed settings that PD persists into the deployed files. */
export function recordPdSettings(book: Runbook, difference: Difference): void {
  const { deployer, cluster } = book;
  const ofPd = difference.settings.filter(({ role }) => role === 'pd');
  const settings = ofPd.filter(isPersisted);
  // A manifest has all of PD's settings in one value, which the step for PD's other settings has already written.
  if (settings.length === 0 || (cluster.isKubernetes && settings.length < ofPd.length)) return;
  const manifests = difference.manifests.filter(
    ({ what, sets }) => what === 'config' && sets[0]?.role === 'pd',
  );
  const restarted = difference.after.instances.filter(
    (one) => one.role === 'pd' && deployer.restartsOnEdit(one),
  );
  const commands = deployer.edit({ settings, manifests }, []);
  if (commands.length > 0)
    book.add({
      kind: recording,
      args: {},
      commands,
      operations: book.restart(restarted),
      at: settings.map(({ at }) => at),
    });
}
