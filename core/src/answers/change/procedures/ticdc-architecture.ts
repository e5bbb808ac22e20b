/**
 * Handles the switch of TiCDC to its new architecture: pause the changefeeds, set `newarch` on all nodes, and resume.
 * Source: pingcap/docs, ticdc-architecture.md, "Upgrade guide".
 */

import { message, tr } from '../../../base/messages/message';
import { procedureExplanations } from '../../../input/schemas/changes/words';
import type { Difference } from '../../../model/difference/difference';
import type { SettingChange } from '../../../model/difference/settings';
import { switchChangefeeds } from '../../actions/changefeeds';
import type { RefusalKind, Runbook, StepKind } from '../runbook';

const pauseStep: StepKind = {
  title: tr('Pause the changefeeds'),
  before: [
    tr('CHANGEFEEDS has the IDs of all running changefeeds, separated by spaces (cdc cli changefeed list).'),
  ],
  waitFor: tr('No changefeed has the state normal.'),
  ifSkipped: tr('The old and the new architecture would work on the same changefeeds during the restart.'),
  undo: tr('Resume them.'),
  effect: tr('Downstream systems get no changes until the changefeeds resume. Resume them within gc-ttl.'),
  minutes: 1,
};

const resumeStep: StepKind = {
  title: tr('Resume the changefeeds'),
  before: [],
  waitFor: tr('The changefeeds have the state normal, and their checkpoints advance.'),
  ifSkipped: tr('The changefeeds stay paused, and hold back garbage collection until gc-ttl.'),
  undo: tr('Pause them again.'),
  minutes: 1,
};

const largeTransactions = tr(
  'TiCDC’s new architecture may run out of memory on very large transactions, and needs other settings for splitting tables. Read “TiCDC New Architecture” in TiDB’s documentation first.',
);

const noWayBack: RefusalKind = {
  reason: tr('TiDB’s documentation gives no steps from TiCDC’s new architecture back to the old one.'),
  instead: tr(
    'Keep it as it is, or change it by hand in a maintenance window, while the changefeeds are paused.',
  ),
};

const manualSwitch: RefusalKind = {
  reason: procedureExplanations['ticdc-architecture'],
  instead: tr(
    'Regionwise plans it only for all TiCDC nodes, with TiUP and v8.5.4 or later. Otherwise do it by hand: pause the changefeeds, change the program and the setting, and resume.',
  ),
};

/** Returns true if the setting changes TiCDC's architecture. A missing value counts as false. */
function switchesArchitecture({ changeClass, before, after }: SettingChange): boolean {
  return (
    changeClass?.how === 'procedure' &&
    changeClass.procedure === 'ticdc-architecture' &&
    (before === 'true') !== (after === 'true')
  );
}

/**
 * Returns the refusal for a switch that the steps do not cover. An older release needs a patched program, and a node
 * that leaves would keep the old architecture beside the new one.
 */
export function switchRefusal(
  setting: SettingChange,
  { before, after, kept, settings }: Difference,
): RefusalKind | undefined {
  if (!switchesArchitecture(setting)) return undefined;
  if (setting.after !== 'true') return noWayBack;
  const switched = new Set(settings.filter(switchesArchitecture).flatMap(({ instances }) => instances));
  const staying = kept.filter(({ role }) => role === 'ticdc');
  const isPlanned =
    after.kubernetes === undefined &&
    setting.catalogueEntry?.presence(after.version.value) === 'present' &&
    staying.length === before.instances.filter(({ role }) => role === 'ticdc').length &&
    staying.every((node) => switched.has(node));
  return isPlanned ? undefined : manualSwitch;
}

/** Calls `addRestart`. If the settings switch the architecture, the changefeeds are paused around that step. */
export function withChangefeedsPaused(
  runbook: Runbook,
  settings: readonly SettingChange[],
  addRestart: () => void,
): void {
  const server = settings.find(switchesArchitecture)?.instances[0]?.id;
  if (server !== undefined)
    runbook.add({ kind: pauseStep, args: {}, commands: [switchChangefeeds(server, 'pause')] });
  addRestart();
  if (server === undefined) return;
  runbook.add({ kind: resumeStep, args: {}, commands: [switchChangefeeds(server, 'resume')] });
  runbook.risks.push(message(largeTransactions));
}
