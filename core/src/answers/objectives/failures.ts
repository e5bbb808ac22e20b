/** `objectives.survive`, `rpo` and `rto`: what the failure of any one domain does. */

import { localized, message, type Template } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { serviceAfter } from '../../model/description/failures/service';
import { whereabouts } from '../../model/description/failures/whereabouts';
import { printDuration } from '../../model/results/amounts';
import { levelWord, partName } from '../../model/results/names';
import { stopsService } from '../../model/results/state';
import { backOff } from '../../simulator/simulation/retries';
import { simulating } from '../simulate/simulate';
import type { SafetyQuestion } from '../survive/question';
import type { SafetyJudgement } from '../survive/safety';
import type { Judgement } from './judgement';

const messages = {
  survives: {
    en: 'Survives the loss of any one {level}',
    'zh-cn': '可承受任意 1 个 {level} 故障',
    short: { en: 'Survives any one {level}', 'zh-cn': '可承受任一 {level} 故障' },
  },
  fails: {
    en: 'If {failure} fails, {why}',
    'zh-cn': '若 {failure} 故障，{why}',
    short: { en: 'One failure can stop the service', 'zh-cn': '单个故障即可导致服务中断' },
  },
  already: {
    en: 'Even without a failure, {why}',
    'zh-cn': '即使没有故障，{why}',
    short: { en: 'Missed even without a failure', 'zh-cn': '即使没有故障也未达标' },
  },
  unknown: {
    en: 'Cannot tell what the loss of a {level} does: {why}',
    'zh-cn': '无法判断 {level} 故障的影响：{why}',
    short: { en: 'Cannot tell what the loss of a {level} does', 'zh-cn': '无法判断 {level} 故障的影响' },
  },
  pd: { en: 'PD has no majority', 'zh-cn': 'PD 失去多数派' },
  tidb: { en: 'no TiDB is left', 'zh-cn': '没有剩余的 TiDB' },
  unplaced: {
    en: 'the {level} of some nodes is unknown. Add it under `{key}`',
    'zh-cn': '部分节点所在的 {level} 未知，请在 `{key}` 中填写',
  },
  bound: {
    en: 'Elections and retries can take more than {time}. `regionwise simulate` gives the recovery time',
    'zh-cn': '选举加重试可能超过 {time}。恢复时间见 `regionwise simulate`',
    short: { en: 'Recovery can take more than {time}', 'zh-cn': '恢复可能超过 {time}' },
  },
  keeps: { en: 'Loses no writes', 'zh-cn': '不丢失写入' },
  mayLose: {
    en: 'May lose the latest writes if a {level} fails',
    'zh-cn': '{level} 故障时可能丢失最近的写入',
  },
  recovers: { en: 'Recovers within {got}', 'zh-cn': '{got}内恢复' },
  late: { en: 'Recovery takes up to {got} (goal {wanted})', 'zh-cn': '恢复最长需要 {got}（目标 {wanted}）' },
  never: { en: 'Does not recover by itself', 'zh-cn': '无法自行恢复' },
} satisfies Record<string, Template>;

/** `objectives.survive` today, as `survive --require` answers it. */
export function judgeSurvival({ answer, why, troubles: [worst] }: SafetyJudgement, level: string): Judgement {
  if (why === undefined) return { status: 'met', message: message(messages.survives, { level }) };
  if (answer === 'unknown' || worst === undefined)
    return { status: 'unknown', missing: 'places', message: message(messages.unknown, { level, why }) };
  const [failure] = worst.paths;
  return {
    status: 'missed',
    cause: worst.kind === 'overload' ? 'capacity' : worst.kind,
    failure,
    message:
      failure === undefined
        ? message(messages.already, { why })
        : message(messages.fails, { failure: partName(failure), why }),
  };
}

/** `objectives.rpo`: a write is on a majority of copies, so only the loss of a majority can take it. */
export function judgeWrites(safety: SafetyJudgement, level: string): Judgement {
  const worst = safety.troubles.find(({ kind }) => kind === 'quorum');
  if (worst?.isCertain)
    return {
      status: 'missed',
      cause: 'quorum',
      failure: worst.paths[0],
      message: message(messages.mayLose, { level }),
    };
  const why = worst?.why ?? (safety.isPartial ? safety.why : undefined);
  if (why !== undefined)
    return { status: 'unknown', missing: 'places', message: message(messages.unknown, { level, why }) };
  return { status: 'met', message: message(messages.keeps) };
}

/** `objectives.rto`: the slowest recovery of applications, with one failure of each kind simulated. */
export function* judgingRecovery(
  cluster: Description,
  safety: SafetyJudgement,
  level: string,
  wantedMs: number,
): Generator<unknown, Judgement> {
  const missed = { status: 'missed', cause: 'time' } as const;
  const fatal = safety.troubles.find(({ isCertain, kind }) => isCertain && kind !== 'overload');
  if (fatal !== undefined) return { ...missed, failure: fatal.paths[0], message: message(messages.never) };
  let worst: { readonly ms: number; readonly failure?: string } = { ms: 0 };
  for (const failure of safety.examples) {
    const simulated = yield* simulating(cluster, { fail: failure, seed: 1, language: 'en' });
    if (!simulated.ok) return { status: 'unknown', message: simulated.problem };
    const ms = simulated.result.client.longestMs;
    if (ms === null) return { ...missed, failure, message: message(messages.never) };
    if (ms > worst.ms) worst = { ms, failure };
  }
  const { ms, failure } = worst;
  const duration = (time: number) => localized((language) => printDuration(time, language));
  const args = { got: duration(ms), wanted: duration(wantedMs) };
  if (ms > wantedMs) return { ...missed, failure, message: message(messages.late, args) };
  // Applications do not recover on time for certain where the rest is overloaded, or may be gone too.
  if (safety.answer !== 'safe') return { ...judgeSurvival(safety, level), failure };
  return { status: 'met', failure, message: message(messages.recovers, args) };
}

/** What can be said of `objectives.survive` without placing any copy. Undefined where PD and TiDB survive. */
export function judgeService(
  cluster: Description,
  { domains, level: key, isUnknown }: SafetyQuestion,
): Judgement | undefined {
  const where = whereabouts(cluster.nodes);
  const broken = domains
    .filter(({ pd, tidb, perhaps }) => pd.length + tidb.length + perhaps.pd.length + perhaps.tidb.length > 0)
    .map((domain) => ({ ...serviceAfter(where, [domain], true), failure: domain.path }))
    .filter(({ ok }) => !ok);
  const fatal = broken.find(stopsService);
  if (fatal !== undefined) {
    const { failure, pd } = fatal;
    return {
      status: 'missed',
      cause: 'service',
      failure,
      message: message(messages.fails, {
        failure: partName(failure),
        why: message(pd === 'lost' ? messages.pd : messages.tidb),
      }),
    };
  }
  if (isMachineLevel(key) || (!isUnknown && broken.length === 0)) return undefined;
  const level = levelWord(key);
  const why = message(messages.unplaced, { level, key: cluster.isKubernetes ? 'sites' : 'hosts' });
  return { status: 'unknown', missing: 'places', message: message(messages.unknown, { level, why }) };
}

/** Misses `objectives.rto` without a simulation, where one election timeout and a client's retries take longer. */
export function judgeRecoveryBound({ raftstore }: Description, wantedMs: number): Judgement | undefined {
  const leastMs = raftstore.baseTickMs * raftstore.electionTicks + backOff.budgetMs;
  const time = localized((language) => printDuration(leastMs, language));
  return wantedMs > leastMs
    ? undefined
    : { status: 'missed', cause: 'time', message: message(messages.bound, { time }) };
}
