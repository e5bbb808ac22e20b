/**
 * Implements `design`: turns a workload and objectives into the cluster to buy, and its files. It shows up to five
 * designs: the cheapest, the recommended, a safer one that survives more, one with a margin for heavier queries, and one
 * with fewer stores. The recommended design should be sound, which means that it is likely to last the horizon and that
 * its machines are fit for production.
 */

import { expectedOf } from '../../answers/size/schedule/expected';
import { workloadText } from '../../answers/size/workload-text';
import { type Message, message, render, tr } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { Preview, type Steps } from '../../base/steps';
import type { Design, DesignResult, ObjectiveCost } from '../../model/results/design-result';
import type { Expected } from '../../model/results/size/deadline';
import { trouble, verdictOf } from '../../model/results/verdict';
import { statedAmount } from '../../model/sizing/data-unit';
import { changesOverTime } from '../../model/sizing/forecast/forecast';
import { tableBytes } from '../../model/sizing/tables/bytes';
import type { InputFile } from '../../workspace/files';
import { alternativesOf } from './alternatives';
import type { DesignAttempt, DesignSearch, FoundDesign } from './attempt';
import { closeReadsOffer } from './bill/close-reads';
import { designGrownCluster, readToday, wishFor, withScaledLoad } from './grown-cluster';
import { guessesOf } from './guesses/guesses';
import { withSavings } from './guesses/savings';
import { suggestChangesForSoundDesign, suggestWishChanges } from './instead';
import { designNewCluster, newClusterProblem } from './new-cluster';
import { objectiveCosts } from './objective-costs';
import { sentenceOf } from './outcome';
import { priceSourcesOf } from './price-notes';
import { fewerStoresDesign, fewerStoresOffer } from './recommend/fewer-stores';
import { gradeProblemsOf, unacceptedGradeProblems, wantedGrade } from './recommend/grades';
import {
  cpuMarginDesign,
  isSound,
  lastingDesign,
  nearestDesign,
  soundDesign,
  withCpuMargin,
} from './recommend/recommend';
import { replicaYearNotes } from './recommend/replica-years';
import { noDesignRemarks } from './remarks/remarks';
import { type DesignJudgement, designOf, judgementOf } from './shown-design';
import { designSharedCluster, sharedLayout, testClusterOffer } from './small-layouts';
import {
  type DesignRequest,
  likelihoodOf,
  readWish,
  survivedLevelOf,
  type Wish,
  withPlanChanges,
} from './wish';

const messages = {
  noData: tr(
    'The amount of data is unknown. Give it with --data 500GB, or as workload.data in a plan file. For a size in MySQL, add --data-kind mysql.',
  ),
  nothing: tr('No design meets the requirements'),
  because: tr('No design meets the requirements. {what}: {reason}.'),
};

export interface Designed {
  readonly result: DesignResult;
  /** The files for each of `result.designs`, named relative to one folder. The topology comes first. */
  readonly files: readonly (readonly InputFile[])[];
}

/**
 * Searches for designs. Without `plan`, uses the plan in `options.from`, or only the flags. If no design meets the
 * wish, the call still succeeds, and its result says so. Yields numbers for the fraction done, and `Preview`s with
 * the result so far. The first preview has the recommended and the cheapest design.
 */
export function* designing(plan: InputFile | undefined, options: DesignRequest): Steps<Result<Designed>> {
  const task = readTask(plan, options);
  return task.ok ? { ok: true, result: yield* searchDesigns(task.result) } : task;
}

/** Computes only the `objectiveCosts` of `designing`. The list is empty if no design meets the plan. */
export function* costingObjectives(
  plan: InputFile | undefined,
  options: DesignRequest,
): Steps<Result<ObjectiveCost[]>> {
  const task = readTask(plan, options);
  if (!task.ok) return task;
  const [{ found }, { wish, search }] = yield* firstSearch(task.result);
  return { ok: true, result: found === undefined ? [] : yield* objectiveCosts(wish, found, search) };
}

/** A wish, and the search that suits it: for a new cluster, or for nodes to add to today's cluster. */
interface Task {
  readonly wish: Wish;
  readonly search: DesignSearch;
}

function readTask(plan: InputFile | undefined, options: DesignRequest): Result<Task> {
  const todaysCluster = options.from && readToday(options.from, options.today);
  if (todaysCluster?.ok === false) return todaysCluster;
  const planFile = plan ?? options.from?.find(({ path }) => path === todaysCluster?.result.plan?.path);
  const wishResult = readWish(planFile, options);
  if (!wishResult.ok) return wishResult;
  const { workload } = wishResult.result.plan;
  if (workload.data === undefined && !workload.tables.some(tableBytes))
    return { ok: false, problem: message(messages.noData) };
  if (todaysCluster !== undefined) {
    const today = todaysCluster.result;
    const scaled = withScaledLoad(wishFor(wishResult.result, today), planFile, today);
    if (!scaled.ok) return scaled;
    const search = (wish: Wish) => designGrownCluster(wish, today, scaled.result.notes);
    return { ok: true, result: { wish: scaled.result.wish, search } };
  }
  const problem = newClusterProblem(wishResult.result);
  return problem === undefined
    ? { ok: true, result: { wish: wishResult.result, search: searchNewCluster } }
    : { ok: false, problem };
}

/**
 * Searches for a new cluster. The main search tries both three and five replicas, so that it can report both. Secondary
 * searches, for a comparison (`isTrial`) or for spare capacity (`odds`), start with three. They try five only if three
 * fail, and not if the budget is the reason, because five cost more.
 */
function* searchNewCluster(wish: Wish): Steps<DesignAttempt> {
  if (!wish.isTrial && wish.odds === undefined) return yield* designNewCluster(wish);
  const attempt = yield* designNewCluster(wish, [3]);
  return attempt.found || attempt.rejected[0]?.cause === 'budget'
    ? attempt
    : yield* designNewCluster(wish, [5]);
}

/**
 * Searches for the cheapest design. If a new cluster has too few machines to give each role its own, the roles share
 * them. The returned task then lets all further searches do so too.
 */
function* firstSearch(task: Task): Steps<readonly [DesignAttempt, Task]> {
  const { wish } = task;
  const attempt = yield* task.search(wish);
  const lacksMachines = !attempt.found && !wish.options.from && attempt.rejected[0]?.cause === 'stock';
  const found = lacksMachines ? yield* designSharedCluster(wish) : undefined;
  if (found === undefined) return [attempt, task];
  function* search(variant: Wish): Steps<DesignAttempt> {
    const apart = yield* task.search(variant);
    const shared = apart.found ? undefined : yield* designSharedCluster(variant);
    return shared ? { ...apart, found: shared } : apart;
  }
  return [
    { ...attempt, found },
    { wish, search },
  ];
}

/** Returns the design to recommend, and the search for a sound one that led to it. */
function* recommending({ wish, search }: Task, cheapest: FoundDesign): Steps<[FoundDesign, DesignAttempt]> {
  const attempt = yield* soundDesign(wish, cheapest, search);
  return [attempt.found ?? (yield* nearestDesign(wish, cheapest, search)), attempt];
}

/** Searches only for the recommended design of a new cluster, without the others that `design` shows beside it. */
export function* recommendedNewCluster(wish: Wish): Steps<DesignAttempt> {
  const [attempt, task] = yield* firstSearch({ wish, search: searchNewCluster });
  return attempt.found ? { ...attempt, found: (yield* recommending(task, attempt.found))[0] } : attempt;
}

/**
 * Returns a design that survives a wider failure: a zone instead of a host, or a region instead of a zone. If there is
 * none, tries five replicas. The design meets the other objectives, including the budget, and is at least as likely to
 * last as the other designs.
 */
function* saferDesign(
  wish: Wish,
  cheapest: FoundDesign,
  recommended: FoundDesign,
): Steps<FoundDesign | undefined> {
  const minLikelihood = Math.max(
    likelihoodOf(wish, cheapest.described),
    likelihoodOf(wish, recommended.described),
  );
  // Accept machines that are fit only for tests if the recommended design also misses the wanted grade of machines.
  const grade = gradeProblemsOf(wish, recommended).length === 0 ? wantedGrade(wish) : 'tests';
  function* withReplicas(variant: Wish, replicas: number): Steps<FoundDesign | undefined> {
    return (yield* lastingDesign({ ...variant, grade }, cheapest, minLikelihood, (searchedWish) =>
      designNewCluster(searchedWish, [replicas]),
    )).found;
  }
  const level = ['zone', 'region'].find((wide) => wide === survivedLevelOf(wish)) ?? 'host';
  // The level `region` is tried only if the plan lists `sites`. Invented cloud regions would look as cheap and as
  // fast as zones.
  const widerLevel =
    level === 'host' ? 'zone' : level === 'zone' && wish.plan.sites.length > 0 ? 'region' : undefined;
  const widerDesign =
    widerLevel && (yield* withReplicas(withPlanChanges(wish, { 'objectives.survive': widerLevel }), 3));
  return widerDesign ?? (recommended.design.replicas < 5 ? yield* withReplicas(wish, 5) : undefined);
}

/**
 * Runs all searches for a task, and builds the result. The yielded numbers are the fraction of the work that is done.
 */
function* searchDesigns(givenTask: Task): Steps<Designed> {
  const [attempt, task] = yield* firstSearch(givenTask);
  const { wish, search } = task;
  const { found: cheapest } = attempt;
  if (cheapest === undefined) return { result: yield* noDesign(task, attempt), files: [] };
  const { onlyCheapest, isBrief, from, language, horizon, written } = wish.options;
  yield 0.3;
  const [recommended, soundAttempt] = onlyCheapest
    ? [cheapest, attempt]
    : yield* recommending(task, cheapest);
  const weighedGuesses = onlyCheapest ? [] : yield* guessesOf(recommended, horizon, language);
  const earlyResult = {
    ...(yield* resultOf(task, cheapest, recommended)),
    guesses: weighedGuesses.map(({ guess }) => guess),
  };
  const files = [...new Set([cheapest, recommended])].map((found) => found.files);
  if (!onlyCheapest) yield new Preview(earlyResult);
  yield 0.6;
  const rejected = rejectedOf(wish, [
    ...attempt.rejected,
    ...(isBrief ? [] : yield* alternativesOf(wish, cheapest.candidate)),
  ]);
  if (onlyCheapest) return { result: { ...earlyResult, rejected }, files };
  // A first screen offers the safer design until files are written, and never the one with a margin for the CPU.
  const wantsSafer = !from && (!isBrief || (written ?? 'safer') === 'safer');
  const wantsMargin = !isBrief || written === 'cpu-margin';
  const safer = wantsSafer ? yield* saferDesign(wish, cheapest, recommended) : undefined;
  const designs = [...earlyResult.designs, ...(safer ? [yield* designOf('safer', task, safer)] : [])];
  if (safer) yield new Preview({ ...earlyResult, designs });
  yield 0.85;
  const instead = isSound(wish, recommended)
    ? []
    : yield* changesForSoundDesign(task, cheapest, soundAttempt);
  const margin = wantsMargin ? yield* cpuMarginDesign(wish, recommended, search) : undefined;
  const marginDesign =
    margin && (yield* designOf('cpu-margin', { wish: withCpuMargin(wish), search }, margin));
  const fewer = yield* fewerStoresDesign(wish, cheapest, recommended);
  const fewerDesign = fewer && (yield* designOf('fewer-stores', { wish: fewer.wish, search }, fewer.found));
  const shared = yield* sharedLayout(wish, recommended);
  const sharedFound = written === 'shared' ? shared?.found : undefined;
  const sharedDesign = sharedFound && (yield* designOf('shared', task, sharedFound));
  const judgement = yield* judgementOf(wish, recommended, recommended, {
    instead,
    fewerStores: fewerDesign ? [fewerStoresOffer(fewerDesign, recommended)] : [],
    sharedMachines: shared ? [shared.offer] : [],
    // These are on the other number of replicas, a cluster for tests, and reads from TiDB's own zone.
    further: isBrief
      ? []
      : [
          ...(yield* replicaYearNotes(wish, earlyResult.designs.at(-1), designs)),
          ...(yield* testClusterOffer(wish, recommended)),
          ...(yield* closeReadsOffer(wish, cheapest, search)),
        ],
  });
  const others = {
    cheapest,
    recommended,
    safer,
    'cpu-margin': margin,
    'fewer-stores': fewer?.found,
    shared: sharedFound,
  };
  const writtenDesign = (written && others[written]) ?? recommended;
  return {
    result: {
      ...earlyResult,
      ...judgement,
      designs: [...designs, ...[marginDesign, fewerDesign, sharedDesign].flatMap((one) => one ?? [])],
      ...(written &&
        writtenDesign !== recommended &&
        writtenFields(written, yield* judgementOf(wish, writtenDesign, recommended))),
      ...(!isBrief && {
        guesses: yield* withSavings(wish, cheapest, recommended, weighedGuesses),
        objectiveCosts: yield* objectiveCosts(wish, cheapest, search),
      }),
      rejected,
    },
    files: [
      ...files,
      ...[safer, margin, fewer?.found, sharedFound].flatMap((found) => (found ? [found.files] : [])),
    ],
  };
}

/** Returns `written`, the verdict on the design whose files are written. The offers stay with the recommended one. */
function writtenFields(name: Design['name'], { instead: _, ...judgement }: DesignJudgement) {
  return { written: { name, ...judgement } };
}

/**
 * Returns changes to the wish that make a sound design possible. `attempt` is the result of the search without these
 * changes.
 */
function changesForSoundDesign(
  { wish, search }: Task,
  cheapest: FoundDesign,
  attempt: DesignAttempt,
): Steps<Message[]> {
  // Turns a design whose machines are unfit into a rejection.
  const requireFitMachines = (variant: Wish, tried: DesignAttempt): DesignAttempt => {
    const [gradeProblem] = tried.found ? unacceptedGradeProblems(variant, tried.found) : [];
    return gradeProblem
      ? { rejected: [{ cause: 'machine', what: gradeProblem.reason, reason: gradeProblem.reason }] }
      : tried;
  };
  // If the budget was exceeded, the search must find the lowest sufficient budget. So let it vary the number of TiDB
  // servers wherever that lowers the cost.
  const tradesTidb = attempt.rejected[0]?.cause === 'budget';
  return suggestChangesForSoundDesign(wish, requireFitMachines(wish, attempt), function* (variant) {
    return requireFitMachines(variant, yield* soundDesign({ ...variant, tradesTidb }, cheapest, search));
  });
}

const schema = 'regionwise/design/1';

function rejectedOf(
  { options: { language } }: Wish,
  rejections: DesignAttempt['rejected'],
): DesignResult['rejected'] {
  return rejections.map(({ what, reason }) => ({
    what: render(what, language),
    reason: render(reason, language).replace(/[.。]$/, ''),
  }));
}

function* noDesign({ wish, search }: Task, attempt: DesignAttempt): Steps<DesignResult> {
  const { language, horizon } = wish.options;
  const renderText = (one: Message) => render(one, language);
  const rejected = rejectedOf(wish, attempt.rejected);
  const remarks = noDesignRemarks(wish, attempt.rejected, yield* suggestWishChanges(wish, attempt, search));
  return {
    schema,
    outcome: rendered(
      verdictOf([{ what: 'design', trouble: trouble('failed', message(messages.nothing)) }], []),
      language,
    ),
    ok: false,
    summary: renderText(message(messages.because, { ...rejected[0] })),
    horizon,
    designs: [],
    recommended: null,
    objectiveCosts: [],
    priceSources: priceSourcesOf(wish),
    rejected,
    ...remarks,
    guesses: [],
    assumptions: [],
  };
}

/** Returns the result without the parts that need further searches. */
function* resultOf(task: Task, cheapest: FoundDesign, recommended: FoundDesign): Steps<DesignResult> {
  const { wish } = task;
  const { language, horizon } = wish.options;
  const expected = expectedOf(recommended.described.demand, []);
  const judgement = yield* judgementOf(wish, recommended, recommended);
  return {
    schema,
    ...(expected && { expected: rendered<Expected>(expected, language) }),
    ...judgement,
    ok: true,
    summary: render(sentenceOf(wish, recommended), language),
    data: render(statedAmount(recommended.described.demand), language),
    workload: render(workloadText(recommended.described.demand), language),
    ...(!changesOverTime(recommended.described.demand.forecast) && { isSteady: true }),
    horizon,
    designs: [
      yield* designOf('cheapest', task, cheapest),
      ...(recommended === cheapest ? [] : [yield* designOf('recommended', task, recommended)]),
    ],
    recommended: recommended === cheapest ? 'cheapest' : 'recommended',
    objectiveCosts: [],
    priceSources: priceSourcesOf(wish),
    rejected: [],
    guesses: [],
  };
}
