/** Sentences on lost nodes and copies: first the service, then the repair. Times count from the first event. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, render, type Template } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { ifIsolationAllows } from '../../model/description/unknown-labels';
import { printBytes, printDuration } from '../../model/results/amounts';
import { percent } from '../../model/results/percent';
import type { Service, SimulatedStore } from '../../model/results/results';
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
  fails: { en: '{failure} fails.', 'zh-cn': '{failure} 故障。' },
  failTogether: { en: '{failure} fail together.', 'zh-cn': '{failure} 同时故障。' },
  inTurn: { en: '{failure} fail one after another.', 'zh-cn': '{failure} 先后故障。' },
  repeated: { en: '{subject} ({count} times)', 'zh-cn': '{subject}（{count} 次）' },
  nothing: {
    en: 'No store is lost.',
    'zh-cn': '没有 store 随之丢失。',
  },
  serves: {
    en: 'Every Region keeps a quorum.',
    'zh-cn': '所有 Region 均保有多数派。',
  },
  outage: {
    en: '{share} of the Regions have no quorum and stay unavailable until the stores return.',
    'zh-cn': '{share} 的 Region 失去多数派，在 store 恢复前不可用。',
  },
  meanwhile: {
    en: 'Meanwhile up to {share} of the Regions have no quorum.',
    'zh-cn': '其间最多 {share} 的 Region 失去多数派。',
  },
  noCompute: {
    en: 'No Compute Node is left, so queries cannot use TiFlash.',
    'zh-cn': '没有剩余的 Compute Node：查询无法使用 TiFlash。',
  },
  noColumns: {
    en: '{share} of the Regions in TiFlash have no copy there, so queries on their tables cannot use TiFlash.',
    'zh-cn': 'TiFlash 中 {share} 的 Region 没有可用副本：其间相关表的查询无法使用 TiFlash。',
  },
  limit: { en: 'It is limited by {limit}.', 'zh-cn': '补副本的瓶颈是{limit}。' },
  lost: {
    en: '{share} of the Regions have no copy left to restore them from.',
    'zh-cn': '{share} 的 Region 已没有可用于恢复的副本。',
  },
  leads: {
    en: '{share} of the Regions lose their leader, and are without one for up to {max}.',
    'zh-cn': '{share} 的 Region 失去 leader，无 leader 的时间最长为 {max}。',
  },
  pd: {
    en: 'PD has no majority. Without its timestamps the whole cluster stops.',
    'zh-cn': 'PD 失去多数派：无法分配时间戳也无法调度，整个集群停止服务。',
  },
  pdBack: {
    en: 'PD loses its majority, and the whole cluster stops until PD has it again after {time}.',
    'zh-cn': 'PD 一度失去多数派，整个集群停止服务，{time}后 PD 恢复多数派。',
  },
  tidbBack: {
    en: 'No TiDB server runs queries until one is back after {time}.',
    'zh-cn': '一度没有可用的 TiDB server 处理查询，{time}后恢复。',
  },
  pdUnknown: {
    en: 'Whether PD keeps a majority is not known: {why}.',
    'zh-cn': '无法判断 PD 能否保有多数派：{why}。',
  },
  tidbUnknown: {
    en: 'Whether a TiDB server is left is not known: {why}.',
    'zh-cn': '无法判断是否还有可用的 TiDB server：{why}。',
  },
  tidb: { en: 'No TiDB server is left to run queries.', 'zh-cn': '没有剩余的 TiDB server 处理查询。' },
  tiflash: {
    en: '{share} of TiFlash is left. TiKV does not depend on it.',
    'zh-cn': 'TiFlash 剩余 {share}，不影响 TiKV。',
  },
  tiflashStays: {
    en: '{share} of the Regions stay one TiFlash replica short. {why}',
    'zh-cn': '{share} 的 Region 缺少的 TiFlash 副本不会补齐。{why}',
  },
  back: {
    en: 'The stores are back after {time}. PD has not marked them Down, so it moves no data.',
    'zh-cn': 'store 在 {time}后恢复。PD 未将其标记为 Down，因此没有数据迁移。',
  },
  backLater: {
    en: 'The stores are back after {time}, with the copies that PD has not rebuilt by then.',
    'zh-cn': 'store 在 {time}后恢复，尚未重建的副本随之恢复。',
  },
  rebuilt: {
    en: 'The repair starts after {start}, copies {bytes} and is done after {end}.',
    'zh-cn': '{start}后开始补副本，共复制 {bytes}，{end}后完成。',
  },
  rebuiltInPart: {
    en: 'The repair starts after {start}, copies {bytes} and is blocked after {end}.',
    'zh-cn': '{start}后开始补副本，共复制 {bytes}，{end}后受阻。',
  },
  rebuilding: {
    en: 'The repair starts after {start} and copies {bytes}. It is not done within the simulated time.',
    'zh-cn': '{start}后开始补副本，已复制 {bytes}，在模拟时间内未完成。',
  },
  full: {
    en: 'The disk of {address} is {ratio} full after {time}.',
    'zh-cn': '{address} 的磁盘使用率在 {time}后达到 {ratio}。',
  },
} satisfies Record<string, Template>;

const pdHits: Readonly<Record<Exclude<PdHit, 'perhaps'>, Template>> = {
  leader: {
    en: 'PD loses its leader, so all requests wait about {time} for timestamps.',
    'zh-cn': 'PD 失去 leader，所有请求等待时间戳约 {time}。',
  },
  assumed: {
    en: 'PD’s leader is not known and is assumed to fail, so all requests wait about {time} for timestamps. The loss of a follower delays none.',
    'zh-cn':
      'PD leader 未知，按 leader 故障模拟：所有请求等待时间戳约 {time}。若故障的是 follower，则不影响请求。',
  },
  follower: {
    en: 'PD’s leader {leader} is not affected. If another member leads by then, all requests may wait about {time}.',
    'zh-cn': 'PD leader {leader} 不受影响。若届时 leader 已切换，所有请求可能等待约 {time}。',
  },
};

/** `roomUpTo`: how full the disks may be for all copies to find room, where the amount of data is not known. */
export function lossMessages(
  ending: Ending,
  stores: readonly SimulatedStore[],
  roomUpTo: number | undefined,
): Message[] {
  const { language, cluster } = ending;
  const [full] = stores
    .filter(({ fullAtMs }) => fullAtMs !== null)
    .sort((a, b) => (a.fullAtMs ?? 0) - (b.fullAtMs ?? 0));
  const ratio = percent(cluster.view.config.schedule.lowSpaceRatio, language);
  return [
    ...quorums(ending),
    ...pdLeaderMessages(ending),
    ...services(ending),
    ...healing(ending),
    ...(full === undefined
      ? []
      : [
          message(messages.full, {
            address: full.address,
            ratio,
            time: printDuration(full.fullAtMs ?? 0, language),
          }),
        ]),
    ...(roomUpTo === undefined ? [] : [message(repairWords.room, { fill: percent(roomUpTo, language) })]),
  ];
}

/** What a cluster survives one after the other, it may not survive at once. In a series, `a + b` fail together. */
function failureMessage(ending: Ending): Message | undefined {
  const { failures, language } = ending;
  const moments = [...groupBy(failures.filter(silences), ({ atMs }) => atMs).values()].map((together) => [
    ...new Set(together.flatMap(({ subject }) => namesOf(ending, subject))),
  ]);
  const [first] = moments;
  if (first === undefined) return undefined;
  if (moments.length === 1)
    return message(first.length === 1 ? messages.fails : messages.failTogether, {
      failure: joinList(first, language),
    });
  const subjects = [...groupBy(moments, (together) => together.join(' + '))].map(
    ([subject, { length: count }]) =>
      count === 1 ? subject : render(message(messages.repeated, { subject, count }), language),
  );
  return message(subjects.length === 1 ? messages.fails : messages.inTurn, {
    failure: joinList(subjects, language),
  });
}

function quorums(ending: Ending): Message[] {
  const { worst, language, stage } = ending;
  const failure = failureMessage(ending);
  const restart = restartCause(stage, language);
  const ofRestart = new Set(periodsHurtByRestart(stage));
  const noQuorum = stage.periods.reduce(
    (most, period) => (ofRestart.has(period) ? most : Math.max(most, period.noQuorum)),
    0,
  );
  const parts = failure === undefined ? [] : [failure];
  if (noQuorum > 0)
    parts.push(
      message(failure && recoveredOf(ending) === undefined ? messages.outage : messages.meanwhile, {
        share: percent(noQuorum, language),
      }),
    );
  else if (failure !== undefined && restart === undefined)
    parts.push(
      message(stage.periods.some(({ degraded }) => degraded > 0) ? messages.serves : messages.nothing),
    );
  if (restart !== undefined) parts.push(restart);
  if (worst.lost > 0) parts.push(message(messages.lost, { share: percent(worst.lost, language) }));
  const rto = rtoOf(ending);
  if (rto === null) return parts;
  const share = percent(
    Math.min(1, sum([...new Map(electionsOf(ending).map((gap) => [gap.region, gap.share])).values()])),
    language,
  );

  return [...parts, message(messages.leads, { share, max: printDuration(rto.max, language) })];
}

/** One sentence for each way in which failures hit PD while it keeps its majority. */
function pdLeaderMessages({ stage, script: { start }, language }: Ending): Message[] {
  const keepsMajority = (fromMs: number) =>
    !stage.periods.some(({ tMs, service }) => tMs === fromMs && service.pd === 'lost');
  const losses = pdLosses(stage).flatMap(({ hit, fault, members, waits }) =>
    hit !== 'perhaps' && members.length > 0 && keepsMajority(fault.fromMs) ? [[hit, waits] as const] : [],
  );
  return [...new Map(losses)].map(([hit, waits]) =>
    message(pdHits[hit], {
      time: printDuration((hit === 'follower' ? withoutTimestamps(start, 'leader') : waits).mid, language),
      leader: start.nodes.find(({ id }) => id === start.requests.pdLeader)?.name ?? '',
    }),
  );
}

function services({ worst, cluster, language, stage }: Ending): Message[] {
  const { service, domains, members, serving } = worst;
  const why = (role: 'pd' | 'tidb') => ({
    why: unknownLocation(cluster, perhapsFailed(domains, role), language),
  });
  const parts: Message[] = [];
  const outage = (isOut: (service: Service) => boolean, lasting: Template, over: Template) => {
    const at = stage.periods.findLastIndex((period) => isOut(period.service));
    if (at < 0) return;
    const backMs = stage.periods[at + 1]?.tMs;
    parts.push(
      backMs === undefined ? message(lasting) : message(over, { time: printDuration(backMs, language) }),
    );
  };
  outage(({ pd }) => pd === 'lost', messages.pd, messages.pdBack);
  if (service.pd === 'unknown') parts.push(message(messages.pdUnknown, why('pd')));
  outage(
    ({ tidb, tidbUnknown }) => tidb === 0 && tidbUnknown === undefined,
    messages.tidb,
    messages.tidbBack,
  );
  if (service.tidb === 0 && service.tidbUnknown !== undefined)
    parts.push(message(messages.tidbUnknown, why('tidb')));
  const isPlaced = !domains.some(({ perhaps }) => perhaps.some(({ role }) => role === 'tiflash'));
  if (service.tiflash !== undefined && service.tiflash < 1 && isPlaced)
    parts.push(message(messages.tiflash, { share: percent(service.tiflash, language) }));
  const computes = (nodes: typeof members) => nodes.some(({ tiflashMode }) => tiflashMode === 'compute');
  if (computes(members) && !computes(serving)) parts.push(message(messages.noCompute));
  const noColumns = stage.periods.reduce((most, period) => Math.max(most, period.noColumns), 0);
  return noColumns === 0
    ? parts
    : [...parts, message(messages.noColumns, { share: percent(noColumns, language) })];
}

function healing(ending: Ending): Message[] {
  const { cluster, stage, obstacles, healsMs, language, last, together } = ending;
  const time = printDuration(healsMs ?? 0, language);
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
        share: percent(regions / regionsAtEnd(ending), language),
        why: sentence,
      }),
    ),
    ...(hasFailover ? [message(repairWords.failover)] : []),
    ...togetherMessage(together, language),
  ];
}

function rebuilding(ending: Ending): readonly Message[] {
  const { cluster, stage, obstacles, language } = ending;
  const { bytes, startsMs, endsMs } = repairSoFar(ending);
  if (startsMs === undefined) return [];
  const isBlocked = obstacles.length > 0;
  const template =
    endsMs === undefined ? messages.rebuilding : isBlocked ? messages.rebuiltInPart : messages.rebuilt;
  const args = {
    bytes: printBytes(bytes),
    start: printDuration(startsMs, language),
    end: printDuration(endsMs ?? 0, language),
  };
  const limit =
    isBlocked || ending.healsMs !== undefined ? undefined : stage.pd.pace.limitOf(stage.ledger.made);
  return [
    ...ifIsolationAllows(isBlocked ? undefined : cluster.openIsolation[0], message(template, args)),
    ...(limit === undefined ? [] : [message(messages.limit, { limit: limitMessage(limit) })]),
  ];
}
