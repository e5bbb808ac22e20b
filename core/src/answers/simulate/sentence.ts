/** Sentences on lost nodes and copies: first the service, then the repair. Times count from the first event. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printBytes, printDuration, printShare } from '../../base/units/print';
import { ifIsolationAllows } from '../../model/description/unknown-labels';
import type { SimulatedStore } from '../../model/results/results';
import { type Service, stoppedPart } from '../../model/results/service';
import { togetherMessage } from '../../simulator/pd/together';
import { type PdHit, pdLosses, withoutTimestamps } from '../../simulator/simulation/pd-leader';
import { nodesIn, silences } from '../../simulator/simulation/script/script';
import { repairWords } from '../diagnosis/messages/repair';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import { type Ending, namesOf, regionsAtEnd } from './ending';
import { electionsOf, rtoOf } from './leaderless';
import { limitMessage } from './operations';
import { recoveredOf } from './recovery';
import { repairSoFar } from './repair-result';
import { periodsHurtByRestart, restartCause } from './restart-overlap';

const messages = {
  fails: tr('{failure} fails.'),
  failTogether: tr('{failure} fail together.'),
  inTurn: tr('{failure} fail one after another.'),
  repeated: tr('{subject} ({count} times)'),
  nothing: tr('No store is lost.'),
  serves: tr('Every Region keeps a quorum.'),
  outage: tr('{share} of the Regions have no quorum and stay unavailable until the stores return.'),
  meanwhile: tr('Meanwhile up to {share} of the Regions have no quorum.'),
  noCompute: tr('No Compute Node is left, so queries cannot use TiFlash.'),
  noColumns: tr(
    '{share} of the Regions in TiFlash have no copy there, so queries on their tables cannot use TiFlash.',
  ),
  limit: tr('It is limited by {limit}.'),
  lost: tr('{share} of the Regions have no copy left to restore them from.'),
  leads: tr('{share} of the Regions lose their leader, and are without one for up to {max}.'),
  pd: tr('PD has no majority. Without its timestamps the whole cluster stops.'),
  pdBack: tr('PD loses its majority, and the whole cluster stops until PD has it again after {time}.'),
  tidbBack: tr('No TiDB server runs queries until one is back after {time}.'),
  pdUnknown: tr('Whether PD keeps a majority is not known: {why}.'),
  tiproxy: tr('No TiProxy is left to take connections.'),
  tiproxyBack: tr('No TiProxy takes connections until one is back after {time}.'),
  tidbUnknown: tr('Whether a TiDB server is left is not known: {why}.'),
  tidb: tr('No TiDB server is left to run queries.'),
  tiflash: tr('{share} of TiFlash is left. TiKV does not depend on it.'),
  tiflashStays: tr('{share} of the Regions stay one TiFlash replica short. {why}'),
  back: tr('The stores are back after {time}. PD has not marked them Down, so it moves no data.'),
  backLater: tr('The stores are back after {time}, with the copies that PD has not rebuilt by then.'),
  rebuilt: tr('The repair starts after {start}, copies {bytes} and is done after {end}.'),
  rebuiltInPart: tr('The repair starts after {start}, copies {bytes} and stops after {end}.'),
  rebuilding: tr(
    'The repair starts after {start} and copies {bytes}. It is not done within the simulated time.',
  ),
  full: tr('The disk of {address} is {ratio} full after {time}.'),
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

/** `roomUpTo`: how full the disks may be for all copies to find room, where the amount of data is not known. */
export function lossMessages(
  ending: Ending,
  stores: readonly SimulatedStore[],
  roomUpTo: number | undefined,
): Message[] {
  const { cluster } = ending;
  const [full] = stores
    .filter(({ fullAtMs }) => fullAtMs !== null)
    .sort((a, b) => (a.fullAtMs ?? 0) - (b.fullAtMs ?? 0));
  const ratio = printShare(cluster.view.config.schedule.lowSpaceRatio);
  return [
    ...quorums(ending),
    ...pdLeaderMessages(ending),
    ...services(ending),
    ...healing(ending),
    ...(full === undefined
      ? []
      : [message(messages.full, { address: full.address, ratio, time: printDuration(full.fullAtMs ?? 0) })]),
    ...(roomUpTo === undefined ? [] : [message(repairWords.room, { fill: printShare(roomUpTo) })]),
  ];
}

/** What a cluster survives one after the other, it may not survive at once. In a series, `a + b` fail together. */
function failureMessage(ending: Ending): Message | undefined {
  const { failures } = ending;
  const moments = [...groupBy(failures.filter(silences), ({ atMs }) => atMs).values()].map((together) => [
    ...new Set(together.flatMap(({ subject }) => namesOf(ending, subject))),
  ]);
  const [first] = moments;
  if (first === undefined) return undefined;
  if (moments.length === 1)
    return message(first.length === 1 ? messages.fails : messages.failTogether, { failure: listOf(first) });
  const subjects = [...groupBy(moments, (together) => together.join(' + '))].map(
    ([subject, { length: count }]) =>
      count === 1 ? subject : message(messages.repeated, { subject, count }),
  );
  return message(subjects.length === 1 ? messages.fails : messages.inTurn, { failure: listOf(subjects) });
}

function quorums(ending: Ending): Message[] {
  const { worst, stage } = ending;
  const failure = failureMessage(ending);
  const restart = restartCause(stage);
  const ofRestart = new Set(periodsHurtByRestart(stage));
  const noQuorum = stage.periods.reduce(
    (most, period) => (ofRestart.has(period) ? most : Math.max(most, period.noQuorum)),
    0,
  );
  const parts = failure === undefined ? [] : [failure];
  if (noQuorum > 0)
    parts.push(
      message(failure && recoveredOf(ending) === undefined ? messages.outage : messages.meanwhile, {
        share: printShare(noQuorum),
      }),
    );
  else if (failure !== undefined && restart === undefined)
    parts.push(
      message(stage.periods.some(({ degraded }) => degraded > 0) ? messages.serves : messages.nothing),
    );
  if (restart !== undefined) parts.push(restart);
  if (worst.lost > 0) parts.push(message(messages.lost, { share: printShare(worst.lost) }));
  const rto = rtoOf(ending);
  if (rto === null) return parts;
  const share = printShare(
    Math.min(1, sum([...new Map(electionsOf(ending).map((gap) => [gap.region, gap.share])).values()])),
  );

  return [...parts, message(messages.leads, { share, max: printDuration(rto.max) })];
}

/** One sentence for each way in which failures hit PD while it keeps its majority. */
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

function services({ worst, cluster, stage }: Ending): Message[] {
  const { service, domains, members, serving } = worst;
  const why = (role: 'pd' | 'tidb') => ({ why: unknownLocation(cluster, perhapsFailed(domains, role)) });
  const parts: Message[] = [];
  const outage = (isOut: (service: Service) => boolean, lasting: Template, over: Template) => {
    const at = stage.periods.findLastIndex((period) => isOut(period.service));
    if (at < 0) return;
    const backMs = stage.periods[at + 1]?.tMs;
    parts.push(backMs === undefined ? message(lasting) : message(over, { time: printDuration(backMs) }));
  };
  outage(({ pd }) => pd === 'lost', messages.pd, messages.pdBack);
  if (service.pd === 'unknown') parts.push(message(messages.pdUnknown, why('pd')));
  outage(
    ({ tidb, tidbUnknown }) => tidb === 0 && tidbUnknown === undefined,
    messages.tidb,
    messages.tidbBack,
  );
  outage((after) => stoppedPart(after) === 'tiproxy', messages.tiproxy, messages.tiproxyBack);
  if (service.tidb === 0 && service.tidbUnknown !== undefined)
    parts.push(message(messages.tidbUnknown, why('tidb')));
  const isPlaced = !domains.some(({ perhaps }) => perhaps.some(({ role }) => role === 'tiflash'));
  if (service.tiflash !== undefined && service.tiflash < 1 && isPlaced)
    parts.push(message(messages.tiflash, { share: printShare(service.tiflash) }));
  const computes = (nodes: typeof members) => nodes.some(({ tiflashMode }) => tiflashMode === 'compute');
  if (computes(members) && !computes(serving)) parts.push(message(messages.noCompute));
  const noColumns = stage.periods.reduce((most, period) => Math.max(most, period.noColumns), 0);
  return noColumns === 0 ? parts : [...parts, message(messages.noColumns, { share: printShare(noColumns) })];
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
