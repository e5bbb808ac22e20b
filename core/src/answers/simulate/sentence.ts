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
import { ifIsolationAllows } from '../../model/description/unknown-labels';
import { togetherMessage } from '../../simulator/pd/together';
import { type PdHit, pdLosses, withoutTimestamps } from '../../simulator/simulation/pd-leader';
import { nodesIn, silences } from '../../simulator/simulation/script/script';
import { repairWords } from '../diagnosis/messages/repair';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import { type Ending, namesOf, regionsAtEnd } from './ending';
import { electionsOf, rtoOf } from './leaderless';
import { limitMessage } from './operations';
import { repairSoFar } from './repair-result';

const messages = {
  fails: tr('{failure} fails.'),
  failTogether: tr('{failure} fail together.'),
  inTurn: tr('{failure} fail one after another.'),
  repeated: tr('{subject} ({count} times)'),
  noColumns: tr(
    '{share} of the Regions in TiFlash have no copy there, so queries on their tables cannot use TiFlash.',
  ),
  limit: tr('It is limited by {limit}.'),
  leads: tr('{share} of the Regions lose their leader, and are without one for up to {max}.'),
  pdUnknown: tr('Whether PD keeps a majority is not known: {why}.'),
  tidbUnknown: tr('Whether a TiDB server is left is not known: {why}.'),
  tiflash: tr('{share} of TiFlash is left. TiKV does not depend on it.'),
  tiflashStays: tr('{share} of the Regions stay one TiFlash replica short. {why}'),
  back: tr('The stores are back after {time}. PD has not marked them Down, so it moves no data.'),
  backLater: tr('The stores are back after {time}, with the copies that PD has not rebuilt by then.'),
  rebuilt: tr('The repair starts after {start}, copies {bytes} and is done after {end}.'),
  rebuiltInPart: tr('The repair starts after {start}, copies {bytes} and stops after {end}.'),
  rebuilding: tr(
    'The repair starts after {start} and copies {bytes}. It is not done within the simulated time.',
  ),
};

const pdHits: Readonly<Record<Exclude<PdHit, 'perhaps'>, Template>> = {
  leader: tr('PD loses its leader, so all requests wait about {time} for timestamps.'),
  assumed: tr(
    'PD’s leader is not known and is assumed to fail, so all requests wait about {time} for timestamps. The loss of a follower delays none.',
  ),
  follower: tr(
    'PD’s leader {leader} is not affected. If another member leads by then, all requests may wait about {time}.',
  ),
};

/** Returns a sentence on what fails, at once or in turn. Returns an empty text if no node stops answering. */
export function failureMessage(ending: Ending): Wording {
  const { failures } = ending;
  const moments = [...groupBy(failures.filter(silences), ({ atMs }) => atMs).values()].map((together) => [
    ...new Set(together.flatMap(({ subject }) => namesOf(ending, subject))),
  ]);
  const [first] = moments;
  if (first === undefined) return '';
  if (moments.length === 1)
    return message(first.length === 1 ? messages.fails : messages.failTogether, { failure: listOf(first) });
  const subjects = [...groupBy(moments, (together) => together.join(' + '))].map(
    ([subject, { length: count }]) =>
      count === 1 ? subject : message(messages.repeated, { subject, count }),
  );
  return message(subjects.length === 1 ? messages.fails : messages.inTurn, { failure: listOf(subjects) });
}

/**
 * Returns the sentences that follow the verdict. If the amount of data is unknown, `roomUpTo` is the highest disk
 * fill at which all copies find room.
 */
export function lossMessages(ending: Ending, roomUpTo: number | undefined): Message[] {
  return [
    ...leaderMessages(ending),
    ...pdLeaderMessages(ending),
    ...locationMessages(ending),
    ...tiflashMessages(ending),
    ...healing(ending),
    ...(roomUpTo === undefined ? [] : [message(repairWords.room, { fill: printShare(roomUpTo) })]),
  ];
}

function leaderMessages(ending: Ending): Message[] {
  const rto = rtoOf(ending);
  if (rto === null) return [];
  const shares = new Map(electionsOf(ending).map((gap) => [gap.region, gap.share]));
  const share = printShare(Math.min(1, sum([...shares.values()])));
  return [message(messages.leads, { share, max: printDuration(rto.max) })];
}

/** Returns one sentence for each way in which failures affect PD while it keeps its majority. */
function pdLeaderMessages({ stage, script: { start } }: Ending): Message[] {
  const keepsMajority = (fromMs: number) =>
    !stage.periods.some(({ tMs, service }) => tMs === fromMs && service.pd === 'lost');
  const losses = pdLosses(stage).flatMap(({ hit, fault, members, waits }) =>
    hit !== 'perhaps' && members.length > 0 && keepsMajority(fault.fromMs) ? [[hit, waits] as const] : [],
  );
  return [...new Map(losses)].map(([hit, waits]) =>
    message(pdHits[hit], {
      time: printDuration((hit === 'follower' ? withoutTimestamps(start, 'leader') : waits).mid),
      leader: start.nodes.find(({ id }) => id === start.requests.pdLeader)?.name ?? '',
    }),
  );
}

/** Names the PD members and TiDB servers whose unknown location decides the answer, and how to find it out. */
function locationMessages({ worst: { service, domains }, cluster }: Ending): Message[] {
  const why = (role: Role) => ({ why: unknownLocation(cluster, perhapsFailed(domains, role)) });
  const isTidbOpen = service.tidb === 0 && service.tidbUnknown !== undefined;
  return [
    ...(service.pd === 'unknown' ? [message(messages.pdUnknown, why('pd'))] : []),
    ...(isTidbOpen ? [message(messages.tidbUnknown, why('tidb'))] : []),
  ];
}

function tiflashMessages({ worst: { service, domains }, stage }: Ending): Message[] {
  const { tiflash = 1 } = service;
  const isPlaced = perhapsFailed(domains, 'tiflash').length === 0;
  const noColumns = stage.periods.reduce((most, period) => Math.max(most, period.noColumns), 0);
  return [
    ...(tiflash < 1 && isPlaced ? [message(messages.tiflash, { share: printShare(tiflash) })] : []),
    ...(noColumns > 0 ? [message(messages.noColumns, { share: printShare(noColumns) })] : []),
  ];
}

function healing(ending: Ending): Message[] {
  const { cluster, stage, obstacles, healsMs, last, together } = ending;
  const time = printDuration(healsMs ?? 0);
  const wasAway =
    healsMs !== undefined &&
    ending.failures.some(silences) &&
    stage.periods.some(({ degraded }) => degraded > 0);
  const wasGivenUp = stage.ledger.made.length > 0 || stage.happenings.some(({ what }) => what === 'down');
  const gone = stage.storesOf(nodesIn(last.domains)).length;
  const hasFailover = obstacles.length > 0 && gone > 0 && cluster.failoverPods >= gone;
  return [
    ...rebuilding(ending),
    ...(wasAway ? [message(wasGivenUp ? messages.backLater : messages.back, { time })] : []),
    ...obstacles.map(({ regions, sentence, isOfTiflash }) =>
      message(isOfTiflash ? messages.tiflashStays : repairWords.stays, {
        share: printShare(regions / regionsAtEnd(ending)),
        why: sentence,
      }),
    ),
    ...(hasFailover ? [message(repairWords.failover)] : []),
    ...togetherMessage(together),
  ];
}

function rebuilding(ending: Ending): readonly Message[] {
  const { cluster, stage, obstacles } = ending;
  const { bytes, startsMs, endsMs } = repairSoFar(ending);
  if (startsMs === undefined) return [];
  const isBlocked = obstacles.length > 0;
  const template =
    endsMs === undefined ? messages.rebuilding : isBlocked ? messages.rebuiltInPart : messages.rebuilt;
  const args = { bytes: printBytes(bytes), start: printDuration(startsMs), end: printDuration(endsMs ?? 0) };
  const limit =
    isBlocked || ending.healsMs !== undefined ? undefined : stage.pd.pace.limitOf(stage.ledger.made);
  return [
    ...ifIsolationAllows(isBlocked ? undefined : cluster.openIsolation[0], message(template, args)),
    ...(limit === undefined ? [] : [message(messages.limit, { limit: limitMessage(limit) })]),
  ];
}
