/** Reports what an unsafe recovery did and what data it may have lost. */

import { sum } from '../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { onlineRecoverySince, type RecoveryStage } from '../../engines/raft/tikv/unsafe-recovery';
import type { ScriptStep } from '../../simulator/simulation/script/script';
import type { RecoveryRefusal } from '../../simulator/simulation/stage';
import type { Ending } from './ending';
import { drAutoSyncOf } from './replication';

export const recoveryReasons: Readonly<Record<Exclude<RecoveryRefusal, 'no-pd'>, Template>> = {
  'store-up': tr(
    'PD refuses the whole unsafe recovery, because {node} is up and connected. Name only stores that have been silent for more than 20 s.',
  ),
  'recovery-running': tr('Another recovery is still running. Name all lost stores in one recovery.'),
  'recovery-timeout': tr(
    'PD waits in vain for the report of {node}, and gives up after 5 min. The named stores stay Tombstone. Name all lost stores.',
  ),
  'no-recovery': tr(
    'Before {onlineRecoverySince}, Regions are recovered offline with tikv-ctl, which is not simulated.',
    { onlineRecoverySince },
  ),
};

const stagePhrases: Readonly<Partial<Record<RecoveryStage, Template>>> = {
  'collect reports': tr('makes the named stores Tombstone, and collects reports from the others'),
  'tombstone TiFlash learners': tr('drops the replicas in TiFlash of Regions that TiKV has lost'),
  'force leaders': tr('forces a leader on each Region without a quorum'),
  'demote failed voters': tr('demotes the lost voters'),
  'create empty Regions': tr('creates empty Regions where no replica is left'),
  'exit force leaders': tr('lets the recovered Regions elect their leaders'),
  finished: tr('forgets all Regions, and learns them again from their heartbeats'),
  failed: tr('gives the unsafe recovery up'),
};

const messages = {
  regionsKnownAgain: tr('knows all recovered Regions again'),
  forced: tr(
    'In {share} of the Regions, confirmed writes may be lost if only the failed stores had them. Transactions may then be incomplete.',
  ),
  inSync: tr('Confirmed writes may be lost unless the file DR_STATE of a surviving PD says sync.'),
  emptied: tr(
    '{share} of the Regions come back empty: their data is lost, so restore their tables from a backup.',
  ),
  check: tr(
    'Run ADMIN CHECK TABLE on the affected tables, and compare the last writes with your application’s records.',
  ),
  needless: tr(
    'No Region needed the recovery, and PD never accepts these stores again. A scale-in removes stores without the risk of lost writes.',
  ),
  emptiedHeadline: {
    ...tr('After the recovery, {share} of the Regions are empty and need a backup'),
    short: tr('{share} of the Regions come back empty'),
  },
  forcedHeadline: {
    ...tr('After the recovery, confirmed writes may be lost'),
    short: tr('Confirmed writes may be lost'),
  },
  inSyncHeadline: {
    ...tr('The DR site takes over, but writes may be lost unless DR_STATE says sync'),
    short: tr('The DR site takes over: check DR_STATE'),
  },
  needlessHeadline: tr('No Region needed the unsafe recovery'),
};

/**
 * Returns two fractions of the Regions, 0..1: `forced` got a leader by force, and `emptied` were recreated empty.
 * Undefined if no recovery has finished.
 */
export function recoveredOf({
  stage,
  operations,
}: Ending): { readonly forced: number; readonly emptied: number } | undefined {
  const finished = operations.flatMap(({ operation, endsMs }) =>
    endsMs === undefined ? [] : (stage.recoveries.get(operation) ?? []),
  );
  const share = (key: 'forced' | 'emptied') => Math.min(1, sum(finished.map((one) => one[key])));
  return finished.length === 0 ? undefined : { forced: share('forced'), emptied: share('emptied') };
}

/** Returns true if DR auto-sync lost its primary site at a moment when the other site had all confirmed writes. */
function wasInSync(ending: Ending): boolean {
  return drAutoSyncOf(ending)?.primaryLost?.mayLoseWrites === false;
}

/** Returns true if confirmed writes may be gone: a majority of their copies has crashed, or a recovery gave it up. */
export function mayHaveLostWrites(ending: Ending): boolean {
  const { forced = 0, emptied = 0 } = recoveredOf(ending) ?? {};
  const { lastPeriod, failures } = ending;
  const hasMajorityCrashed =
    lastPeriod.noQuorum > 0 &&
    failures.some(({ how, isOutOfSpace }) => how.kind === 'crash' && !isOutOfSpace);
  return emptied > 0 || lastPeriod.lost > 0 || ((forced > 0 || hasMajorityCrashed) && !wasInSync(ending));
}

export function recoveryMessages(ending: Ending): Message[] {
  const recovered = recoveredOf(ending);
  if (recovered === undefined) return [];
  const { forced, emptied } = recovered;
  if (forced + emptied === 0) return [message(messages.needless)];
  const sentenceFor = (template: Template, share: number) =>
    share === 0 ? [] : [message(template, { share: printShare(share) })];
  return [
    ...sentenceFor(wasInSync(ending) ? messages.inSync : messages.forced, forced),
    ...sentenceFor(messages.emptied, emptied),
    message(messages.check),
  ];
}

/**
 * Returns the headline for a finished recovery, or undefined if none has finished. Such a headline is always at least a
 * warning.
 */
export function recoveryHeadline(ending: Ending): Message | undefined {
  const recovered = recoveredOf(ending);
  if (recovered === undefined) return undefined;
  if (recovered.emptied > 0)
    return message(messages.emptiedHeadline, { share: printShare(recovered.emptied) });
  if (recovered.forced === 0) return message(messages.needlessHeadline);
  return message(wasInSync(ending) ? messages.inSyncHeadline : messages.forcedHeadline);
}

/** Returns the stages of the recoveries as timeline events whose subject is PD. */
export function recoveryEvents({
  stage,
}: Ending): { readonly tMs: number; readonly what: Template; readonly step: ScriptStep }[] {
  const { regionHeartbeatMs } = stage.script.described.raftstore;
  return [...stage.recoveries].flatMap(([step, recovery]) =>
    recovery.stages.flatMap(({ tMs, stage: stageName }) => {
      const what = stagePhrases[stageName];
      // PD knows all Regions again one heartbeat interval after the recovery has finished.
      const heartbeatEvents =
        stageName === 'finished'
          ? [{ tMs: tMs + regionHeartbeatMs, what: messages.regionsKnownAgain, step }]
          : [];
      return what === undefined ? [] : [{ tMs, what, step }, ...heartbeatEvents];
    }),
  );
}
