import { judgingTakeDowns, type TakeDown } from '#core/answers';
import type { Analysis } from '#core/check';
import { describeCluster, resolveFailure } from '#core/model';
import { unanswerable, unreadParts } from '#core/workspace';
import { basisOf } from './basis';
import { LruCache } from './lru-cache';
import { subjectsOf } from './subjects';
import type { VerdictAsked } from './verdict';

export interface TakeDownsAsked extends VerdictAsked {
  /** The parts that are down in the displayed simulation, in the syntax of `--fail`. */
  readonly fail: readonly string[];
}

type Answers = ReadonlyMap<string, TakeDown>;

const judged = new LruCache<Answers>(8);

/** Returns whether each machine can be taken down now, by node id. Returns an empty map if a file was not fully read. */
export function* takeDowns(analysis: Analysis, asked: TakeDownsAsked): Generator<unknown, Answers> {
  const { path, language, fail } = asked;
  const cluster = subjectsOf(analysis, path)[asked.cluster];
  if (cluster === undefined || cluster.fragment || cluster.kind === 'tiup-scale-out') return new Map();
  if (unanswerable(cluster, analysis) !== undefined || unreadParts(cluster, analysis).length > 0)
    return new Map();
  const plan = analysis.plans.get(cluster);
  return yield* judged.answer(basisOf(cluster, plan, { language, fail }), () => {
    const described = describeCluster(cluster, plan);
    const found = fail.map((part) => resolveFailure(described, part));
    const simulated = found.flatMap((domains) => (domains.ok ? domains.result : []));
    return judgingTakeDowns(described, simulated, language);
  });
}
