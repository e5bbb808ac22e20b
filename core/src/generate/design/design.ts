/** Implements `design`: turns a workload and objectives into the cluster to buy, and its files. */

import { speedNotes } from '../../answers/conditions/disk-speed';
import { futureCount, holdsOf, runsOutOf, shortagesOf } from '../../answers/size/futures';
import { sizeAssumptions } from '../../answers/size/size';
import { type Message, message, render, tr } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { Preview, type Steps } from '../../base/steps';
import { durationsOf } from '../../model/capacity/durations';
import { hotDataInputs } from '../../model/capacity/hot-data';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import {
  type DesignResult,
  type ObjectiveCost,
  printLikelihood,
  recommendedShare,
} from '../../model/results/design-result';
import { trouble, verdictOf } from '../../model/results/verdict';
import { sources } from '../../model/sizing/assumptions';
import { value } from '../../model/sizing/given';
import { isDisaggregated } from '../../model/sizing/subject';
import type { InputFile } from '../../workspace/files';
import { alternativesOf } from './alternatives';
import type { Attempt, Found, Search } from './attempt';
import { billAssumptions, trafficNotes } from './bill/assumptions';
import { closeReadsNotes, closeReadsOffer } from './bill/close-reads';
import { purchasesOf } from './bill/purchases';
import { costPoints, relativeCosts } from './catalogue';
import { designGrownCluster, readToday, wishFor } from './grown-cluster';
import { guessesOf } from './guesses/guesses';
import { withSavings } from './guesses/savings';
import { insteadOf, soundInstead } from './instead';
import { leaderNotes } from './leaders';
import { designNewCluster, newClusterProblem } from './new-cluster';
import { objectiveCosts } from './objective-costs';
import { designOutcome, doubtsOf, isAboutLoad, risksOf, sentenceOf } from './outcome';
import { catalogueNotes, priceSourcesOf } from './price-notes';
import { gradeProblemsOf, unacceptedGradeProblems, wantedGrade } from './recommend/grades';
import { isSound, lasting, nearestDesign, soundDesign } from './recommend/recommend';
import { smallLayouts } from './small-layouts';
import { changed, type DesignOptions, levelOf, readWish, sizeFlags, type Wish } from './wish';

const messages = {
  noData: tr(
    'The amount of data is unknown. Give it with --data 500GB, or as workload.data in a plan. For a size in MySQL, use --innodb-size.',
  ),
  measured: tr('observed.storeUsed overrides --{flag}. Remove one of them.'),
  nothing: tr('No design meets the plan'),
  because: tr('No design meets the plan. {what}: {reason}.'),
  futures: tr(
    'How likely a design lasts comes from {count} samples of the ranges in the plan and in the sizing formulas. The recommended design reaches at least {share}.',
  ),
};

export interface Designed {
  readonly result: DesignResult;
  /** The files for each of `result.designs`, named relative to one folder. The topology comes first. */
  readonly files: readonly (readonly InputFile[])[];
}

/**
 * Searches for designs. Without `plan`, uses the plan in `options.from`, or only the flags. A wish that no design
 * meets is a result, not a problem. Yields numbers for the fraction done, and `Preview`s with the result so far. The
 * first preview has the recommended and the cheapest design.
 */
export function* designing(plan: InputFile | undefined, options: DesignOptions): Steps<Result<Designed>> {
  const task = readTask(plan, options);
  return task.ok ? { ok: true, result: yield* answer(task.result) } : task;
}

/** Computes only the `objectiveCosts` of `designing`. The list is empty if no design meets the plan. */
export function* costingObjectives(
  plan: InputFile | undefined,
  options: DesignOptions,
): Steps<Result<ObjectiveCost[]>> {
  const task = readTask(plan, options);
  if (!task.ok) return task;
  const { wish, search } = task.result;
  const { found } = yield* search(wish);
  return { ok: true, result: found === undefined ? [] : yield* objectiveCosts(wish, found, search) };
}

interface Task {
  readonly wish: Wish;
  readonly search: Search;
}

function readTask(plan: InputFile | undefined, options: DesignOptions): Result<Task> {
  const today = options.from && readToday(options.from);
  if (today?.ok === false) return today;
  const read = readWish(plan ?? options.from?.find(({ path }) => path === today?.result.plan?.path), options);
  if (!read.ok) return read;
  const { workload } = read.result.plan;
  if (workload.data === undefined && !workload.tables.some(({ rows, row }) => rows && row))
    return { ok: false, problem: message(messages.noData) };
  if (today !== undefined) {
    const flag = sizeFlags.find((one) => options.flags?.[one] !== undefined);
    if (flag !== undefined && read.result.plan.observed.storeUsed !== undefined) {
      const problem = read.result.problemAt(
        ({ observed }) => observed.storeUsed?.at,
        message(messages.measured, { flag }),
      );
      return { ok: false, problem };
    }
    const search = (wish: Wish) => designGrownCluster(wish, today.result);
    return { ok: true, result: { wish: wishFor(read.result, today.result), search } };
  }
  const problem = newClusterProblem(read.result);
  return problem === undefined
    ? { ok: true, result: { wish: read.result, search: searchNewCluster } }
    : { ok: false, problem };
}

/**
 * Searches for a new cluster. Five replicas cost more, so a search that lists no rejections tries them only if three
 * fail.
 */
function* searchNewCluster(wish: Wish): Steps<Attempt> {
  if (!wish.isTrial && wish.odds === undefined) return yield* designNewCluster(wish);
  const attempt = yield* designNewCluster(wish, [3]);
  return attempt.found || attempt.rejected[0]?.cause === 'budget'
    ? attempt
    : yield* designNewCluster(wish, [5]);
}

/**
 * Returns a design that survives the next wider level that the sites allow, or else one with five replicas. It meets
 * the other objectives, including the budget, and is at least as likely to last as the other designs.
 */
function* saferDesign(wish: Wish, cheapest: Found, best: Found): Steps<Found | undefined> {
  const { horizon } = wish.options;
  const share = Math.max(holdsOf(cheapest.cluster, horizon), holdsOf(best.cluster, horizon));
  const grade = gradeProblemsOf(wish, best).length === 0 ? wantedGrade(wish) : 'tests';
  function* withCopies(own: Wish, copies: number): Steps<Found | undefined> {
    return (yield* lasting({ ...own, grade }, cheapest, share, (one) => designNewCluster(one, [copies])))
      .found;
  }
  const level = ['zone', 'region'].find((wide) => wide === levelOf(wish)) ?? 'host';
  // Regions that the plan does not name would look as cheap and as fast as zones.
  const next =
    level === 'host' ? 'zone' : level === 'zone' && wish.plan.sites.length > 0 ? 'region' : undefined;
  const wider = next && (yield* withCopies(changed(wish, { 'objectives.survive': next }), 3));
  return wider ?? (best.design.replicas < 5 ? yield* withCopies(wish, 5) : undefined);
}

function* answer(task: Task): Steps<Designed> {
  const { wish, search } = task;
  const attempt = yield* search(wish);
  const { found: cheapest } = attempt;
  if (cheapest === undefined) return { result: yield* noDesign(task, attempt), files: [] };
  const { onlyCheapest, from, language, horizon } = wish.options;
  yield 0.3;
  const sound = onlyCheapest ? attempt : yield* soundDesign(wish, cheapest, search);
  const best = sound.found ?? (yield* nearestDesign(wish, cheapest, search));
  const weighed = onlyCheapest ? [] : yield* guessesOf(best, horizon, language);
  const first = { ...(yield* resultOf(task, cheapest, best)), guesses: weighed.map(({ guess }) => guess) };
  const files = [...new Set([cheapest, best])].map((one) => one.files);
  if (!onlyCheapest) yield new Preview(first);
  yield 0.6;
  const rejected = rejectedOf(wish, [
    ...attempt.rejected,
    ...(yield* alternativesOf(wish, cheapest.candidate)),
  ]);
  if (onlyCheapest) return { result: { ...first, rejected }, files };
  const safer = from ? undefined : yield* saferDesign(wish, cheapest, best);
  const designs = [...first.designs, ...(safer ? [yield* designOf('safer', task, safer)] : [])];
  if (safer) yield new Preview({ ...first, designs });
  yield 0.85;
  const instead = isSound(wish, best) ? [] : yield* waysToSound(task, cheapest, sound);
  const offers = [...(yield* smallLayouts(wish, best)), ...(yield* closeReadsOffer(wish, cheapest, search))];
  const text = (one: Message) => render(one, language);
  return {
    result: {
      ...first,
      designs,
      // If there is a doubt, it remains the first note.
      notes: first.notes.toSpliced(first.outcome.status === 'ok' ? 0 : 1, 0, ...offers.map(text)),
      guesses: yield* withSavings(wish, cheapest, best, weighed),
      objectiveCosts: yield* objectiveCosts(wish, cheapest, search),
      rejected,
      instead: instead.map(text),
    },
    files: safer ? [...files, safer.files] : files,
  };
}

/** Returns changes to the wish that make a sound design possible. `attempt` is the search without these changes. */
function waysToSound({ wish, search }: Task, cheapest: Found, attempt: Attempt): Steps<Message[]> {
  const strict = (own: Wish, tried: Attempt): Attempt => {
    const [flaw] = tried.found ? unacceptedGradeProblems(own, tried.found) : [];
    return flaw ? { rejected: [{ cause: 'machine', what: flaw.reason, reason: flaw.reason }] } : tried;
  };
  // The lowest sufficient budget is that of a design that may trade TiDB servers for stores.
  const tradesTidb = attempt.rejected[0]?.cause === 'budget';
  return soundInstead(wish, strict(wish, attempt), function* (own) {
    return strict(own, yield* soundDesign({ ...own, tradesTidb }, cheapest, search));
  });
}

const schema = 'regionwise/design/1';

function rejectedOf({ options: { language } }: Wish, all: Attempt['rejected']): DesignResult['rejected'] {
  return all.map(({ what, reason }) => ({
    what: render(what, language),
    reason: render(reason, language).replace(/[.。]$/, ''),
  }));
}

function* noDesign({ wish, search }: Task, attempt: Attempt): Steps<DesignResult> {
  const { language, horizon } = wish.options;
  const text = (one: Message) => render(one, language);
  const rejected = rejectedOf(wish, attempt.rejected);
  return {
    schema,
    outcome: rendered(
      verdictOf([{ what: 'design', trouble: trouble('failed', message(messages.nothing)) }], []),
      language,
    ),
    ok: false,
    summary: text(message(messages.because, { ...rejected[0] })),
    horizon,
    designs: [],
    recommended: null,
    objectiveCosts: [],
    priceSources: priceSourcesOf(wish),
    rejected,
    instead: [...new Set((yield* insteadOf(wish, attempt, search)).map(text))],
    doubts: [],
    notes: [],
    guesses: [],
    assumptions: [],
  };
}

/** Returns the result without the parts that need further searches. `found` is the recommended design. */
function* resultOf(task: Task, cheapest: Found, found: Found): Steps<DesignResult> {
  const { wish } = task;
  const { language, horizon, onlyCheapest } = wish.options;
  const text = (one: Message) => render(one, language);
  const { design, cluster, findings } = found;
  const isIdle = ({ code }: (typeof findings)[number]) => code === 'plan/idle-key';
  const doubts = [...(onlyCheapest ? [] : risksOf(wish, found)), ...doubtsOf(found)];
  return {
    schema,
    outcome: designOutcome(wish, found),
    ok: true,
    summary: text(sentenceOf(wish, found)),
    horizon,
    designs: [
      yield* designOf('cheapest', task, cheapest),
      ...(found === cheapest ? [] : [yield* designOf('least-regret', task, found)]),
    ],
    recommended: found === cheapest ? 'cheapest' : 'least-regret',
    objectiveCosts: [],
    priceSources: priceSourcesOf(wish),
    rejected: [],
    instead: [],
    doubts: [...new Set(doubts.map(text))],
    notes: [
      ...new Set(
        [
          ...doubts,
          ...(design.costUnit === 'relative' ? [message(relativeCosts)] : []),
          ...trafficNotes(wish, found, horizon),
          ...speedNotes(cluster, horizon),
          ...found.notes,
          ...leaderNotes(design, cluster),
          ...closeReadsNotes(wish, found),
          ...catalogueNotes(wish, design),
          ...findings.filter(isIdle).map((finding) => finding.message),
        ].map(text),
      ),
    ],
    guesses: [],
    assumptions: [
      ...billAssumptions(found).map(text),
      ...new Set(sizeAssumptions(cluster, horizon).map(text)),
      ...(design.costUnit === 'relative' ? [text(message(costPoints))] : []),
      text(message(messages.futures, { count: futureCount, share: printLikelihood(recommendedShare) })),
      ...new Set(
        findings.filter((one) => !isIdle(one) && !isAboutLoad(one)).map((finding) => text(finding.message)),
      ),
    ],
  };
}

function* designOf(name: Design['name'], { wish, search }: Task, found: Found): Steps<Design> {
  const { language, horizon } = wish.options;
  const { design, cluster } = found;
  return {
    name,
    ...design,
    holds: holdsOf(cluster, horizon),
    shortages: shortagesOf(cluster, horizon),
    isForProduction: gradeProblemsOf(wish, found).length === 0,
    risks: [...new Set(risksOf(wish, found).map((risk) => render(risk, language)))],
    runsOut: runsOutOf(cluster, horizon),
    purchases: yield* purchasesOf(wish, found, search),
    ...computeCacheOf(cluster, horizon),
    durations: durationsOf(cluster, horizon),
  };
}

/** Returns how much of TiFlash's data in S3 the Compute Nodes can cache in month `horizon`, by the middle estimates. */
function computeCacheOf(cluster: Description, horizon: number): Pick<Design, 'computeCache'> {
  const { subject, sheet, growing } = cluster.demand;
  if (!isDisaggregated(subject.cluster)) return {};
  // The formulas use today's data size, so growth is modelled by shrinking the caches in proportion.
  const caches = (sheet.value('compute_caches')?.mid ?? 0) / growing.data(horizon, 'mid');
  const later = sheet.with([...hotDataInputs(cluster), ['compute_caches', value(caches, sources.grown)]]);
  const share = later.value('tiflash_cache_share')?.mid;
  const hotShare = later.value('tiflash_hot_cache_share')?.mid ?? null;
  return share === undefined ? {} : { computeCache: { share, hotShare } };
}
