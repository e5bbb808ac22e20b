/** Sentences on lost nodes and copies: serving first, healing second, since they are two things. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, render, type Template } from '../../base/messages/message';
import { ifIsolationAllows } from '../../model/description/untold-labels';
import { printBytes, printDuration } from '../../model/results/amounts';
import { percent } from '../../model/results/percent';
import type { SimulatedStore } from '../../model/results/results';
import { togetherMessage, togetherShare } from '../../simulator/pd/together';
import { nodesIn, silences } from '../../simulator/play/script/script';
import { repairWords } from '../diagnosis/words/repair';
import { perhapsFailed, untoldPlace } from '../survive/untold-place';
import type { Ending } from './ending';
import { electionsOf, rtoOf } from './leaderless';
import { limitMessage } from './operations';
import { repairSoFar } from './repair-result';

const said = {
  later: { en: ' fails, and later ', 'zh-cn': ' 故障，之后 ' },
  repeated: { en: '{subject} ({count} times)', 'zh-cn': '{subject}（{count} 次）' },
  nothing: {
    en: '{failure} fails: no store is lost with it.',
    'zh-cn': '{failure} 故障：没有 store 随之丢失。',
  },
  serves: {
    en: '{failure} fails: every Region keeps a quorum.',
    'zh-cn': '{failure} 故障：所有 Region 均保有多数派。',
  },
  outage: {
    en: '{failure} fails: {share} of the Regions have no quorum and stay unavailable until the stores return.',
    'zh-cn': '{failure} 故障：{share} 的 Region 失去多数派，在 store 恢复前不可用。',
  },
  meanwhile: {
    en: 'Meanwhile up to {share} of the Regions have no quorum.',
    'zh-cn': '其间最多 {share} 的 Region 失去多数派。',
  },
  noCompute: {
    en: 'No Compute Node is left: queries cannot use TiFlash.',
    'zh-cn': '没有剩余的 Compute Node：查询无法使用 TiFlash。',
  },
  noColumns: {
    en: '{share} of the Regions in TiFlash have no copy there: queries on their tables cannot use TiFlash meanwhile.',
    'zh-cn': 'TiFlash 中 {share} 的 Region 没有可用副本：其间相关表的查询无法使用 TiFlash。',
  },
  limit: { en: 'It is limited by {limit}.', 'zh-cn': '瓶颈是{limit}。' },
  lost: {
    en: '{share} have no copy left to restore them from.',
    'zh-cn': '{share} 的 Region 已没有可用于恢复的副本。',
  },
  leads: {
    en: 'Those that lost their leader ({share}) have a new one within {max}.',
    'zh-cn': '失去 leader 的 Region（{share}）在 {max}内选出新 leader。',
  },
  pd: {
    en: 'PD has no majority: there are no timestamps and no scheduling, so the whole cluster stops.',
    'zh-cn': 'PD 失去多数派：无法分配时间戳也无法调度，整个集群停止服务。',
  },
  pdUnknown: {
    en: 'Whether PD keeps a majority is not known: {why}.',
    'zh-cn': 'PD 能否保有多数派未知：{why}。',
  },
  tidbUnknown: {
    en: 'Whether a TiDB server is left is not known: {why}.',
    'zh-cn': '是否还有可用的 TiDB server 未知：{why}。',
  },
  tidb: { en: 'No TiDB server is left to take statements.', 'zh-cn': '没有剩余的 TiDB server 接收语句。' },
  tiflash: {
    en: '{share} of TiFlash is left; TiKV does not depend on it.',
    'zh-cn': 'TiFlash 剩余 {share}，不影响 TiKV。',
  },
  back: {
    en: 'It is away for {time}, and back before PD marks the stores Down: nothing is moved.',
    'zh-cn': '{time}后恢复，早于 PD 判定 store 失效的时间：无数据迁移。',
  },
  backLater: {
    en: 'The stores are away for {time}, and return with the copies that were not rebuilt by then.',
    'zh-cn': 'store 在 {time}后恢复：尚未重建的副本随之恢复。',
  },
  rebuilt: {
    en: 'PD rebuilds {bytes} from {start} on and is done after {end}.',
    'zh-cn': 'PD 从 {start}起重建 {bytes}，{end}后完成。',
  },
  rebuiltInPart: {
    en: 'PD rebuilds {bytes} from {start} on, and can do no more after {end}.',
    'zh-cn': 'PD 从 {start}起重建 {bytes}，{end}后无法继续。',
  },
  rebuilding: {
    en: 'PD rebuilds from {start} on, {bytes} within the time shown, and is not done then.',
    'zh-cn': 'PD 从 {start}起重建，在所示时间内完成 {bytes}，尚未结束。',
  },
  full: { en: '{address} reaches {ratio} after {time}.', 'zh-cn': '{address} 在 {time}后达到 {ratio}。' },
} satisfies Record<string, Template>;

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
    ...services(ending),
    ...healing(ending),
    ...(full === undefined
      ? []
      : [
          message(said.full, {
            address: full.address,
            ratio,
            time: printDuration(full.fullAtMs ?? 0, language),
          }),
        ]),
    ...(roomUpTo === undefined ? [] : [message(repairWords.room, { fill: percent(roomUpTo, language) })]),
  ];
}

/** `a + b` fail together. What a cluster survives one after the other, it may not survive at once. */
function failuresInOrder({ failures, language }: Ending): string {
  const silent = failures.filter(silences);
  const moments = [...new Set(silent.map(({ atMs }) => atMs))].map((moment) =>
    [...new Set(silent.filter(({ atMs }) => atMs === moment).map(({ subject }) => subject))].join(' + '),
  );
  return [...groupBy(moments, (subject) => subject)]
    .map(([subject, { length: count }]) =>
      count === 1 ? subject : render(message(said.repeated, { subject, count }), language),
    )
    .join(said.later[language]);
}

function quorums(ending: Ending): Message[] {
  const { worst, language, stage } = ending;
  const failure = failuresInOrder(ending);
  const noQuorum = stage.scenes.reduce((most, scene) => Math.max(most, scene.noQuorum), 0);
  const parts: Message[] = [];
  if (noQuorum > 0)
    parts.push(
      message(failure === '' ? said.meanwhile : said.outage, { failure, share: percent(noQuorum, language) }),
    );
  else if (failure !== '')
    parts.push(
      message(stage.scenes.some(({ degraded }) => degraded > 0) ? said.serves : said.nothing, { failure }),
    );
  if (worst.lost > 0) parts.push(message(said.lost, { share: percent(worst.lost, language) }));
  const rto = rtoOf(ending);
  if (rto === null) return parts;
  const share = percent(
    new Set(electionsOf(ending).map(({ region }) => region)).size / stage.world.regions.length,
    language,
  );

  return [...parts, message(said.leads, { share, max: printDuration(rto.max, language) })];
}

function services({ worst, cluster, language, stage }: Ending): Message[] {
  const { service, domains, members, serving } = worst;
  const why = (role: 'pd' | 'tidb') => ({
    why: untoldPlace(cluster, perhapsFailed(domains, role), language),
  });
  const parts: Message[] = [];
  if (service.pd === 'lost') parts.push(message(said.pd));
  if (service.pd === 'unknown') parts.push(message(said.pdUnknown, why('pd')));
  if (service.tidb === 0)
    parts.push(
      service.tidbUnknown === undefined ? message(said.tidb) : message(said.tidbUnknown, why('tidb')),
    );
  const isPlaced = !domains.some(({ perhaps }) => perhaps.some(({ role }) => role === 'tiflash'));
  if (service.tiflash !== undefined && service.tiflash < 1 && isPlaced)
    parts.push(message(said.tiflash, { share: percent(service.tiflash, language) }));
  const computes = (nodes: typeof members) => nodes.some(({ tiflashMode }) => tiflashMode === 'compute');
  if (computes(members) && !computes(serving)) parts.push(message(said.noCompute));
  const noColumns = stage.scenes.reduce((most, scene) => Math.max(most, scene.noColumns), 0);
  return noColumns === 0
    ? parts
    : [...parts, message(said.noColumns, { share: percent(noColumns, language) })];
}

function healing(ending: Ending): Message[] {
  const { cluster, stage, obstacles, healsMs, language, last, layout } = ending;
  const time = printDuration(stage.faults.longestMs, language);
  const wasAway =
    healsMs !== undefined &&
    ending.failures.some(silences) &&
    stage.scenes.some(({ degraded }) => degraded > 0);
  const wasGivenUp = stage.ledger.made.length > 0 || stage.happenings.some(({ what }) => what === 'down');
  const gone = stage.storesOf(nodesIn(last.domains)).length;
  const hasFailover = obstacles.length > 0 && gone > 0 && cluster.failoverPods >= gone;
  return [
    ...rebuilding(ending),
    ...(wasAway ? [message(wasGivenUp ? said.backLater : said.back, { time })] : []),
    ...obstacles.map(({ regions, sentence }) =>
      message(repairWords.stays, { share: percent(regions / cluster.data.regions, language), why: sentence }),
    ),
    ...(hasFailover ? [message(repairWords.failover)] : []),
    ...togetherMessage(togetherShare(cluster, layout.regions, stage.world.regions), language),
  ];
}

function rebuilding(ending: Ending): readonly Message[] {
  const { cluster, stage, obstacles, language } = ending;
  const { bytes, startsMs, endsMs } = repairSoFar(ending);
  if (startsMs === undefined) return [];
  const isBlocked = obstacles.length > 0;
  const template = endsMs === undefined ? said.rebuilding : isBlocked ? said.rebuiltInPart : said.rebuilt;
  const args = {
    bytes: printBytes(bytes),
    start: printDuration(startsMs, language),
    end: printDuration(endsMs ?? 0, language),
  };
  const limit =
    isBlocked || ending.healsMs !== undefined ? undefined : stage.pd.pace.limitOf(stage.ledger.made);
  return [
    ...ifIsolationAllows(isBlocked ? undefined : cluster.openIsolation[0], message(template, args)),
    ...(limit === undefined ? [] : [message(said.limit, { limit: limitMessage(limit) })]),
  ];
}
