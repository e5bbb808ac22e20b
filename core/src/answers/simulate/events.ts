/** Builds the timeline of a simulation. An event's `name` and `what` read as one sentence. */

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
import { nodesIn, type Step, silences } from '../../simulator/simulation/script/script';
import { type Ending, namesOf } from './ending';
import { electionsOf, gapMs } from './leaderless';
import { operationName } from './operations';
import { recoveryEvents } from './recovery';
import { repairSoFar } from './repair-result';
import { replicationEvents } from './replication';

type Add = (tMs: number, what: Template | Message, subject: Wording, step?: Step) => void;

const fails: Readonly<Record<FailureMode['kind'], Template>> = {
  crash: tr('fails'),
  power: tr('loses power'),
  hang: tr('hangs'),
  pause: tr('is paused'),
  partition: tr('is cut off'),
  slowDisk: tr('has a slow disk'),
  fullDisk: tr('has a full disk'),
  clock: tr('has a wrong clock'),
};

/** The English plural forms for an event that is about several parts. */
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
  hasSpace: tr('accepts writes again, because PD has moved copies away'),
  timeJumps: tr('moves its timestamps ahead, so locks and old versions expire early'),
  timeStands: tr('stops the time in its timestamps, so locks and old versions do not expire'),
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
  repair: tr('starts to rebuild the missing copies'),
  full: tr('reaches low-space-ratio and gets no more copies'),
  repaired: tr('have all their copies again'),
  repairedRest: tr('have all their copies again, except those without a quorum'),
  stopped: tr('cannot rebuild more copies'),
  buried: tr('starts, but PD refuses the Tombstone stores'),
  heals: tr('is back'),
  served: tr('work as before (after {high} at the latest)'),
  elections: tr('Leader elections'),
  applications: tr('Applications'),
};

/** The subject of events about many Regions. Chinese has no plural. */
const regionsName = tr('Regions');

/** Returns the events in time order. `served` is when applications work normally again, or null if they never do. */
export function timeline(
  ending: Ending,
  stores: readonly SimulatedStore[],
  served: TimeRange | null,
): Unrendered<SimulatedEvent>[] {
  const { stage, script, horizonMs } = ending;
  const events: Unrendered<SimulatedEvent>[] = [];
  const add: Add = (tMs, messages, subject, step) => {
    const text = 'template' in messages ? messages : message(messages);
    const names = step !== undefined && subject === step.subject ? namesOf(ending, step.subject) : [subject];
    const inPlural = (language: Language) =>
      render(text, language).replace(/^\w+|\bits\b/g, (word) => plurals[word] ?? word);
    const [what, name] = names.length > 1 ? [localized(inPlural), names.join(' + ')] : [text, names[0] ?? ''];
    const line = step?.line;
    if (tMs <= horizonMs) events.push({ tMs, what, subject, name, ...(line === undefined ? {} : { line }) });
  };
  for (const step of script.steps) if (step.atMs !== 'next') stepEvents(ending, step, step.atMs, add);
  for (const [fromMs, together] of groupBy(electionsOf(ending), (gap) => gap.fromMs)) {
    add(fromMs + gapMs(together, 0.5), messages.half, message(messages.elections));
    add(fromMs + gapMs(together, 1), messages.all, message(messages.elections));
  }
  for (const { tMs, what, subject, step } of stage.happenings) add(tMs, messages[what], subject, step);
  for (const { tMs, what, step } of recoveryEvents(ending)) add(tMs, what, 'PD', step);
  for (const { tMs, what } of replicationEvents(ending)) add(tMs, what, 'DR auto-sync');
  for (const progress of ending.operations) {
    const { startsMs, endsMs, operation } = progress;
    if (endsMs !== undefined && endsMs !== startsMs)
      add(endsMs, messages.ends, operationName(progress), operation);
  }
  const { service } = ending.last;
  // Promise no recovery if it is unknown whether PD or any TiDB is left.
  if (served !== null && served.mid > 0 && service.pd !== 'unknown' && service.tidb > 0) {
    add(
      served.mid,
      message(messages.served, { high: printDuration(served.high) }),
      message(messages.applications),
    );
  }
  // Promise no repair events if the repair depends on unknown labels.
  if (ending.cluster.openIsolation.length === 0) repairEvents(ending, stores, add);
  return events.sort((a, b) => a.tMs - b.tMs);
}

function stepEvents({ operations, stage }: Ending, step: Step, tMs: number, add: Add): void {
  if (step.kind === 'heal') {
    const isBuried = step.nodes.some(
      (node) =>
        stage.faults.buried.has(node) && !stage.faults.all.some(({ endedMs }) => endedMs.get(node) === tMs),
    );
    add(tMs, isBuried ? messages.buried : messages.heals, step.subject, step);
  }
  const progress = operations.find(({ operation }) => operation === step);
  if (progress !== undefined) {
    const what =
      progress.startsMs === undefined
        ? messages.refused
        : progress.endsMs === tMs
          ? messages.ends
          : messages.begins;
    add(tMs, what, operationName(progress), step);
  }
  if (step.kind !== 'fail') return;
  add(tMs, fails[step.how.kind], step.subject, step);
  const members = nodesIn(step.domains).flatMap(({ role, name }) => (role === 'pd' ? [name] : []));
  if (!silences(step) || members.length === 0) return;
  if (stage.periods.some((period) => period.tMs === tMs && period.service.pd === 'lost'))
    add(tMs, messages.pd, 'PD', step);
  else add(tMs, message(messages.pdMember, { members: listOf(members) }), 'PD', step);
}

function repairEvents(ending: Ending, stores: readonly SimulatedStore[], add: Add): void {
  const { startsMs, endsMs } = repairSoFar(ending);
  if (startsMs !== undefined) add(startsMs, messages.repair, 'PD');
  for (const { address, fullAtMs } of stores) if (fullAtMs !== null) add(fullAtMs, messages.full, address);
  if (endsMs === undefined) return;
  if (ending.stage.ledger.lacking().length > 0) add(endsMs, messages.stopped, 'PD');
  else
    add(endsMs, ending.last.noQuorum === 0 ? messages.repaired : messages.repairedRest, message(regionsName));
}
