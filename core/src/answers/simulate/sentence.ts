/**
 * Builds the sentences around the verdict: what fails, and the effects on leaders, TiFlash and the repair. Times
 * count from the first event.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import { type Message, message, type Template, tr, type Wording } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printBytes, printDuration, printShare } from '../../base/units/print';
import { storeFailoverOf } from '../../model/description/failures/lost-nodes';
import { ifIsolationAllows } from '../../model/description/unknown-labels';
import { sameMachineMessage } from '../../simulator/pd/same-machine';
import { type PdHit, pdLosses, timestampWaitMs } from '../../simulator/simulation/pd-leader';
import { nodesIn, silences } from '../../simulator/simulation/script/script';
import { assumedData, timeAssuming } from '../conditions/assumed-data';
import { failoverWords, repairWords } from '../diagnosis/messages/repair';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import { type Ending, regionsAtEnd, selectorNames } from './ending';
import { electionsOf, rtoOf } from './leaderless';
import { cutTitle } from './network/title';
import { limitMessage } from './operations';
import { repairSoFar } from './repair-result';

const messages = {
  simulated: tr('In this simulation, {failure}.'),
  fails: tr('{failure} fails.'),
  failTogether: tr('{failure} fail together.'),
  inTurn: tr('{failure} fail one after another.'),
  repeated: tr('{subject} ({count} times)'),
  noTiflashCopy: tr(
    '{share} of the Regions in TiFlash have no replica there, so queries on their tables cannot use TiFlash.',
  ),
  limit: tr('It is limited by {limit}.'),
  leadersLost: tr('{share} of the Regions lose their leader, and are without one for up to {max}.'),
  pdUnknown: tr('Whether PD keeps a majority is not known: {why}.'),
  tidbUnknown: tr('Whether a TiDB server is left is not known: {why}.'),
  tiflash: tr('{share} of TiFlash is left. TiKV does not depend on it.'),
  tiflashStays: tr('{share} of the Regions stay one TiFlash replica short. {why}'),
  back: tr('The stores are back after {time}. PD has not marked them Down, so it moves no data.'),
  backLater: tr('The stores are back after {time}, with the replicas that PD has not rebuilt by then.'),
  rebuilt: tr('The repair starts after {start}, moves {bytes} and is done after {end}.'),
  rebuiltInPart: tr('The repair starts after {start}, moves {bytes} and stops after {end}.'),
  rebuilding: tr(
    'The repair starts after {start} and moves {bytes}. It is not done within the simulated time.',
  ),
};

/** The sentence on PD's leader, by the member that fails: the known leader, the assumed leader, or a follower. */
const pdLeaderTemplates: Readonly<Record<Exclude<PdHit, 'perhaps'>, Template>> = {
  leader: tr('PD loses its leader, so all requests wait about {time} for timestamps.'),
  assumed: tr(
    'PD’s leader is not known and is assumed to fail, so all requests wait about {time} for timestamps. The loss of a follower delays none.',
  ),
  follower: tr(
    'PD’s leader {leader} is not affected. If another member leads by then, all requests may wait about {time}.',
  ),
};

/** Returns a sentence that names what fails, together or one after another. It is empty if no node stops answering. */
export function failureMessage(ending: Ending): Wording {
  const { failures, script } = ending;
  if (failures.some(({ how }) => how.kind === 'partition'))
    return message(messages.simulated, { failure: cutTitle(failures, script.described.nodes) });
  const namesByMoment = [...groupBy(failures.filter(silences), ({ atMs }) => atMs).values()].map(
    (simultaneous) => [...new Set(simultaneous.flatMap(({ subject }) => selectorNames(ending, subject)))],
  );
  const [first] = namesByMoment;
  if (first === undefined) return '';
  if (namesByMoment.length === 1)
    return message(first.length === 1 ? messages.fails : messages.failTogether, { failure: listOf(first) });
  const subjects = [...groupBy(namesByMoment, (names) => names.join(' + '))].map(
    ([subject, { length: count }]) =>
      count === 1 ? subject : message(messages.repeated, { subject, count }),
  );
  return message(subjects.length === 1 ? messages.fails : messages.inTurn, { failure: listOf(subjects) });
}

/**
 * Returns the sentences that follow the verdict. `maxSafeFill` is the highest disk fill at which all copies can be
 * rebuilt. It is given only if the amount of data is unknown.
 */
export function lossMessages(ending: Ending, maxSafeFill: number | undefined): Message[] {
  return [
    ...leaderMessages(ending),
    ...pdLeaderMessages(ending),
    ...locationMessages(ending),
    ...tiflashMessages(ending),
    ...healingMessages(ending),
    ...(maxSafeFill === undefined ? [] : [message(repairWords.room, { fill: printShare(maxSafeFill) })]),
  ];
}

function leaderMessages(ending: Ending): Message[] {
  const electionTimes = rtoOf(ending);
  if (electionTimes === null) return [];
  const shareByRegion = new Map(electionsOf(ending).map((gap) => [gap.regionId, gap.share]));
  const share = printShare(Math.min(1, sum([...shareByRegion.values()])));
  return [message(messages.leadersLost, { share, max: printDuration(electionTimes.max) })];
}

/** Returns one sentence for each way in which failures affect PD while it keeps its majority. */
function pdLeaderMessages({ stage, script }: Ending): Message[] {
  const { start } = script;
  const keepsMajority = (fromMs: number) =>
    !stage.periods.some(({ tMs, service }) => tMs === fromMs && service.pd === 'lost');
  // Skip `perhaps`, which means that it is unknown whether the failed domain contains PD members.
  const losses = pdLosses(stage).flatMap(({ hit, fault, members, ...loss }) =>
    hit !== 'perhaps' && members.length > 0 && keepsMajority(fault.fromMs) ? [[hit, loss] as const] : [],
  );
  return [...new Map(losses)].map(([hit, { waits, leaders }]) =>
    message(pdLeaderTemplates[hit], {
      time: printDuration((hit === 'follower' ? timestampWaitMs(start, 'leader') : waits).mid),
      leader: listOf(
        leaders.map(({ name }) => name),
        'or',
      ),
    }),
  );
}

/** Returns a sentence for PD and for TiDB if their survival depends on nodes of unknown location. */
function locationMessages({ worstPeriod: { service, domains }, described }: Ending): Message[] {
  const why = (role: Role) => ({ why: unknownLocation(described, perhapsFailed(domains, role)) });
  const isTidbUnknown = service.tidb === 0 && service.tidbUnknown !== undefined;
  return [
    ...(service.pd === 'unknown' ? [message(messages.pdUnknown, why('pd'))] : []),
    ...(isTidbUnknown ? [message(messages.tidbUnknown, why('tidb'))] : []),
  ];
}

function tiflashMessages({ worstPeriod: { service, domains }, stage }: Ending): Message[] {
  const { tiflash = 1 } = service;
  const areLocationsKnown = perhapsFailed(domains, 'tiflash').length === 0;
  const unreadableShare = stage.periods.reduce((most, period) => Math.max(most, period.tiflashOutage), 0);
  return [
    ...(tiflash < 1 && areLocationsKnown ? [message(messages.tiflash, { share: printShare(tiflash) })] : []),
    ...(unreadableShare > 0 ? [message(messages.noTiflashCopy, { share: printShare(unreadableShare) })] : []),
  ];
}

/** Returns the sentences on how the cluster heals: the repair, the return of stores, and the copies that stay missing. */
function healingMessages(ending: Ending): Message[] {
  const { described, stage, obstacles, healsMs, lastPeriod, sameMachineShare } = ending;
  const time = printDuration(healsMs ?? 0);
  const wasAway =
    healsMs !== undefined &&
    ending.failures.some(silences) &&
    stage.periods.some(({ degraded }) => degraded > 0);
  const wasMarkedDown = stage.ledger.repairs.length > 0 || stage.events.some(({ what }) => what === 'down');
  const downStoreCount = stage.storesOf(nodesIn(lastPeriod.domains)).length;
  const failover = obstacles.length > 0 && storeFailoverOf(described, lastPeriod.domains, downStoreCount);
  return [
    ...repairMessages(ending),
    ...(wasAway ? [message(wasMarkedDown ? messages.backLater : messages.back, { time })] : []),
    ...obstacles.map(({ regions, sentence, isOfTiflash }) =>
      message(isOfTiflash ? messages.tiflashStays : repairWords.stays, {
        share: printShare(regions / regionsAtEnd(ending)),
        why: sentence,
      }),
    ),
    ...(failover ? [message(failoverWords[failover])] : []),
    ...sameMachineMessage(sameMachineShare),
  ];
}

function repairMessages(ending: Ending): readonly Message[] {
  const { described, stage, obstacles } = ending;
  const { bytes, startsMs, endsMs, endsByReturn } = repairSoFar(ending);
  if (startsMs === undefined) return [];
  const isBlocked = obstacles.length > 0;
  const template =
    endsMs === undefined
      ? messages.rebuilding
      : isBlocked || endsByReturn
        ? messages.rebuiltInPart
        : messages.rebuilt;
  const args = {
    bytes: printBytes(bytes),
    start: printDuration(startsMs),
    end: timeAssuming(printDuration(endsMs ?? 0), endsByReturn ? undefined : assumedData(described)),
  };
  const limit =
    isBlocked || ending.healsMs !== undefined ? undefined : stage.pd.pace.limitOf(stage.ledger.repairs);
  return [
    // If an isolation level depends on unknown labels, the sentence about the repair becomes conditional.
    ...ifIsolationAllows(isBlocked ? undefined : described.openIsolation[0], message(template, args)),
    ...(limit === undefined ? [] : [message(messages.limit, { limit: limitMessage(limit) })]),
  ];
}
