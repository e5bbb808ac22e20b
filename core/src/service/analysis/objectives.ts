/** Whether a cluster keeps to what its plan wants: the answers of `survive`, `simulate` and `size`, in a few words. */

import { simulating } from '../../answers/simulate/simulate';
import { type Arguments, type Language, message, render, type Template } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { headline } from '../../model/results/headline';
import { levelSummary } from '../../model/results/level-summary';
import { levelWord } from '../../model/results/names';
import type { LevelResult, SimulateResult, SurviveResult } from '../../model/results/results';
import type { SizeResult } from '../../model/results/size-result';
import { failureStates } from '../../model/results/state';
import { withObjectives } from './simulate';

export interface ObjectiveAnswer {
  /** With a sign before it: `✓ recovers in 18 s`. */
  readonly sentence: string;
  /** The failure that was played for it, as `--fail` takes it. */
  readonly fail?: string;
}

const said = {
  noLevel: { en: '? no {level} in this cluster', 'zh-cn': '? 此集群没有 {level} 这一级' },
  recovers: { en: '✓ recovers in {got}', 'zh-cn': '✓ {got}内恢复' },
  late: { en: '✕ recovers in {got}, wanted {wanted}', 'zh-cn': '✕ {got}后才恢复，目标为 {wanted}' },
  never: { en: '✕ does not recover by itself', 'zh-cn': '✕ 无法自行恢复' },
  keeps: { en: '✓ loses no writes', 'zh-cn': '✓ 不丢失写入' },
  mayLose: { en: '✕ may lose the latest writes', 'zh-cn': '✕ 可能丢失最近的写入' },
  free: { en: '✓ {share} of the disks stays free', 'zh-cn': '✓ 磁盘保有 {share} 余量' },
  notFree: { en: '✕ less than {share} of the disks stays free', 'zh-cn': '✕ 磁盘余量不足 {share}' },
} satisfies Readonly<Record<string, Template>>;

/** Failures of different kinds of machines that are played; the worst first. */
const playedMost = 4;

/** `objectives.survive`: in the words that stand above the stores of the topology. */
export function judgeSurvive(plan: Plan, survive: SurviveResult, language: Language): ObjectiveAnswer {
  const { level, names } = worstData(plan, survive);
  if (level === undefined) return noLevel(plan, language);
  const sentence = headline({ ...survive, levels: [level] }, language);
  return { sentence: names.length === 0 ? sentence : `${sentence} (${names.join(', ')})` };
}

/** `objectives.rpo`: what a majority of copies has, no single failure takes, unless it takes the majority. */
export function judgeRpo(plan: Plan, survive: SurviveResult, language: Language): ObjectiveAnswer {
  const worst = levelSummary(worstData(plan, survive).level ?? noFailures).one;
  if (worst === undefined) return noLevel(plan, language);
  return { sentence: say(worst.unavailable > 0 ? said.mayLose : said.keeps, language) };
}

/** `objectives.headroom`; nothing where the data or the disks are not known. */
export function judgeHeadroom(plan: Plan, size: SizeResult, language: Language): ObjectiveAnswer | undefined {
  const use = size.figures.find(({ name }) => name === 'tikv.diskUse')?.value;
  const wanted = plan.objectives.headroom?.value.mid;
  if (use === undefined || wanted === undefined) return undefined;
  return { sentence: say(use > 1 ? said.notFree : said.free, language, { share: printShare(wanted) }) };
}

/** `objectives.p99`; nothing where the plan does not have it. */
export function judgeP99({ latency }: SizeResult): ObjectiveAnswer | undefined {
  return latency === null ? undefined : { sentence: latency };
}

/** `objectives.rto`: the slowest recovery from one failure of the level that must be survived, played as `simulate` does. */
export function* judgingRto(
  plan: Plan,
  cluster: Description,
  survive: SurviveResult,
  language: Language,
): Generator<unknown, ObjectiveAnswer> {
  let worst: SimulateResult | undefined;
  for (const fail of singles(levelOf(plan, survive) ?? noFailures)) {
    const played = yield* simulating(cluster, withObjectives({ fail, seed: 1, language }, plan));
    if (played.ok && (worst === undefined || recoveryMs(played.result) > recoveryMs(worst)))
      worst = played.result;
  }
  const [judged] = worst?.verdict.objectives ?? [];
  if (worst === undefined || judged === undefined) return noLevel(plan, language);
  const never = !Number.isFinite(recoveryMs(worst));
  const template = judged.ok ? said.recovers : never ? said.never : said.late;
  const sentence = say(template, language, { got: judged.got, wanted: judged.wanted });
  return { sentence, fail: worst.failure };
}

const noFailures: LevelResult = { level: '', count: 0, failures: [] };

/** One example of each kind of failure. */
function singles({ failures }: LevelResult): string[] {
  const alone = failures.filter(({ domains }) => domains.length === 1);
  const worstFirst = alone.sort((a, b) => b.unavailable - a.unavailable || b.degraded - a.degraded);
  return worstFirst.slice(0, playedMost).flatMap(({ domains }) => domains);
}

function recoveryMs({ client }: SimulateResult): number {
  return client.recoveredMs?.high ?? Number.POSITIVE_INFINITY;
}

/** The data that a failure hits hardest: most of it, or what policies and rules set apart, by their names. */
function worstData(plan: Plan, survive: SurviveResult) {
  const all = [{ levels: survive.levels, names: [] }, ...(survive.classes ?? [])].map(({ levels, names }) => {
    const level = levelOf(plan, { levels });
    const state = levelSummary(level ?? noFailures).one?.state ?? 'serves';
    return { level, names, rank: failureStates.indexOf(state) };
  });
  return all.reduce((worst, one) => (one.rank > worst.rank ? one : worst));
}

/** The level that `objectives.survive` names, by default that of single machines. */
function levelOf(plan: Plan, { levels }: Pick<SurviveResult, 'levels'>): LevelResult | undefined {
  const wanted = plan.objectives.survive?.value.toLowerCase() ?? 'host';
  const named = levels.find(({ level }) =>
    [level, levelWord(level)].some((name) => name.toLowerCase() === wanted),
  );
  return (
    named ?? (isMachineLevel(wanted) ? levels.findLast(({ level }) => isMachineLevel(level)) : undefined)
  );
}

function noLevel({ objectives }: Plan, language: Language): ObjectiveAnswer {
  return { sentence: say(said.noLevel, language, { level: objectives.survive?.value ?? 'host' }) };
}

function say(template: Template, language: Language, args: Arguments = {}): string {
  return render(message(template, args), language);
}
