/** Builds the timeline of a simulation. Each event is a sentence, such as "PD" (`name`) "loses its majority" (`what`). */

import { groupBy } from '../../base/collections/maps';
import {
  type Language,
  localized,
  type Message,
  message,
  render,
  type Template,
  tr,
  type Wording,
} from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration } from '../../base/units/print';
import type { FailureMode } from '../../input/formats/scenario/scenario';
import type { TimeRange } from '../../model/results/results';
import type { SimulatedEvent } from '../../model/results/simulation/event';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import { hitSide, nodesIn, type ScriptStep, silences } from '../../simulator/simulation/script/script';
import type { OperationProgress } from '../../simulator/simulation/stage';
import { type Ending, selectorNames } from './ending';
import { electionsOf, gapQuantileMs } from './leaderless';
import { operationName } from './operations';
import { recoveryEvents } from './recovery';
import { repairSoFar } from './repair-result';
import { replicationEvents } from './replication';

/** Adds an event whose sentence is `subject` followed by `what`. `step` is the step that causes the event. */
type AddEvent = (tMs: number, what: Template | Message, subject: Wording, step?: ScriptStep) => void;

const failurePhrases: Readonly<Record<FailureMode['kind'], Template>> = {
  crash: tr('fails'),
  power: tr('loses power'),
  hang: tr('hangs'),
  pause: tr('is paused'),
  partition: tr('is cut off'),
  slowDisk: tr('has a slow disk'),
  fullDisk: tr('has a full disk'),
  clock: tr('has a wrong clock'),
};

/** The English plurals of the words in an event's text, for an event about several nodes or failure domains. */
const plurals: Readonly<Record<string, string>> = {
  fails: 'fail',
  loses: 'lose',
  hangs: 'hang',
  is: 'are',
  has: 'have',
  starts: 'start',
  reports: 'report',
  hands: 'hand',
  accepts: 'accept',
  its: 'their',
};

const messages = {
  slow: tr('is marked slow, and PD evicts its leaders'),
  fast: tr('can take leaders again'),
  handsOver: tr('hands its leaders over'),
  hasSpace: tr('accepts writes again, because PD has moved replicas away'),
  timeJumps: tr('moves its timestamps ahead, so locks and old versions expire early'),
  timeStands: tr('freezes the physical time of its timestamps, so locks and old versions do not expire'),
  timeRuns: tr('has timestamps that follow its clock again'),
  timeout: tr('still has leaders at the transfer timeout'),
  restarted: tr('is up again'),
  tombstone: tr('is empty and becomes Tombstone'),
  begins: tr('starts'),
  ends: tr('is done'),
  refused: tr('is refused'),
  half: tr('are half finished'),
  all: tr('are finished'),
  pd: tr('loses its majority'),
  pdMember: tr('continues without {members}'),
  disconnected: tr('is marked Disconnected by PD'),
  stuck: tr('reports the slow score 100, and PD has the other stores wake its Regions'),
  reported: tr('is reported down by the leaders of its Regions'),
  down: tr('is marked Down by PD'),
  repair: tr('starts to rebuild the missing replicas'),
  full: tr('reaches low-space-ratio and gets no more replicas'),
  repaired: tr('have all their replicas again'),
  repairedRest: tr('have all their replicas again, except those without a quorum'),
  stopped: tr('cannot rebuild more replicas'),
  buried: tr('starts, but PD refuses the Tombstone stores'),
  linkCut: tr('is cut'),
  heals: tr('is back'),
  served: tr('work as before (after {high} at the latest)'),
  elections: tr('Leader elections'),
  applications: tr('Applications'),
};

/** The subject of events about many Regions. It is a template because it needs a translation. */
const regionsName = tr('Regions');

/** Returns the events in time order. `recoveredMs` is when applications work normally again, or null if they never do. */
export function timeline(
  ending: Ending,
  stores: readonly SimulatedStore[],
  recoveredMs: TimeRange | null,
): Unrendered<SimulatedEvent>[] {
  const { stage, script, horizonMs } = ending;
  const events: Unrendered<SimulatedEvent>[] = [];
  const add: AddEvent = (tMs, phrase, subject, step) => {
    const text = 'template' in phrase ? phrase : message(phrase);
    const names =
      step !== undefined && subject === step.subject ? selectorNames(ending, step.subject) : [subject];
    // If the subject names several nodes or domains, put the leading verb and "its" into the plural.
    const inPlural = (language: Language) =>
      render(text, language).replace(/^\w+|\bits\b/g, (word) => plurals[word] ?? word);
    const [what, name] = names.length > 1 ? [localized(inPlural), names.join(' + ')] : [text, names[0] ?? ''];
    const line = step?.line;
    if (tMs <= horizonMs) events.push({ tMs, what, subject, name, ...(line === undefined ? {} : { line }) });
  };
  for (const step of script.steps) if (step.atMs !== 'next') addStepEvents(ending, step, step.atMs, add);
  // The elections that begin at the same time get two events: at their median duration, and at their longest.
  for (const [fromMs, elections] of groupBy(electionsOf(ending), (gap) => gap.fromMs)) {
    add(fromMs + gapQuantileMs(elections, 0.5), messages.half, message(messages.elections));
    add(fromMs + gapQuantileMs(elections, 1), messages.all, message(messages.elections));
  }
  // `stage.events` are what the cluster did by itself, such as marking a store Down.
  for (const { tMs, what, subject, step } of stage.events) add(tMs, messages[what], subject, step);
  for (const { tMs, what, step } of recoveryEvents(ending)) add(tMs, what, 'PD', step);
  for (const { tMs, what } of replicationEvents(ending)) add(tMs, what, 'DR auto-sync');
  for (const progress of ending.operations) {
    const { startsMs, endsMs, operation } = progress;
    if (endsMs !== undefined && endsMs !== startsMs)
      add(endsMs, messages.ends, operationName(progress), operation);
  }
  const { service } = ending.lastPeriod;
  // Promise no recovery if it is unknown whether PD or any TiDB is left.
  if (recoveredMs !== null && recoveredMs.mid > 0 && service.pd !== 'unknown' && service.tidb > 0) {
    add(
      recoveredMs.mid,
      message(messages.served, { high: printDuration(recoveredMs.high) }),
      message(messages.applications),
    );
  }
  // Leave out the repair if a rule's isolation level depends on unknown labels (`openIsolation` lists such rules),
  // because PD might then rebuild nothing.
  if (ending.described.openIsolation.length === 0) addRepairEvents(ending, stores, add);
  return events.sort((a, b) => a.tMs - b.tMs);
}

/** Returns what an operation does at `tMs`, which is its time in the script or its end. */
export function operationPhrase({ startsMs, endsMs }: OperationProgress, tMs: number): Template {
  if (startsMs === undefined) return messages.refused;
  return endsMs === tMs ? messages.ends : messages.begins;
}

function addStepEvents({ operations, stage }: Ending, step: ScriptStep, tMs: number, add: AddEvent): void {
  if (step.kind === 'heal') {
    // A store is "buried" if an unsafe recovery has removed it. It cannot come back, because PD refuses it.
    const isBuried = step.nodes.some(
      (node) =>
        stage.faults.removedByRecovery.has(node) &&
        !stage.faults.all.some(({ endedMs }) => endedMs.get(node) === tMs),
    );
    add(tMs, isBuried ? messages.buried : messages.heals, step.subject, step);
  }
  const progress = operations.find(({ operation }) => operation === step);
  if (progress !== undefined) add(tMs, operationPhrase(progress, tMs), operationName(progress), step);
  if (step.kind !== 'fail') return;
  const hit = hitSide(step);
  add(tMs, step.cut && step.links ? messages.linkCut : failurePhrases[step.how.kind], hit.subject, hit);
  const pdMembers = nodesIn(step.domains).flatMap(({ role, name }) => (role === 'pd' ? [name] : []));
  if (!silences(step) || pdMembers.length === 0) return;
  if (stage.periods.some((period) => period.tMs === tMs && period.service.pd === 'lost'))
    add(tMs, messages.pd, 'PD', step);
  else add(tMs, message(messages.pdMember, { members: listOf(pdMembers) }), 'PD', step);
}

function addRepairEvents(ending: Ending, stores: readonly SimulatedStore[], add: AddEvent): void {
  const { startsMs, endsMs } = repairSoFar(ending);
  if (startsMs !== undefined) add(startsMs, messages.repair, 'PD');
  for (const { address, fullAtMs } of stores) if (fullAtMs !== null) add(fullAtMs, messages.full, address);
  if (endsMs === undefined) return;
  if (ending.stage.ledger.lacking().length > 0) add(endsMs, messages.stopped, 'PD');
  else
    add(
      endsMs,
      ending.lastPeriod.noQuorum === 0 ? messages.repaired : messages.repairedRest,
      message(regionsName),
    );
}
