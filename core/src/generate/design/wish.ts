/**
 * Reads a wish, which is everything that a design must meet: a plan, the flags that override its keys, and the
 * machines to choose from.
 */

import { holdingShareOf, type QueryCosts } from '../../answers/size/futures';
import { type PriceList, servicePricesOf } from '../../base/facts/clouds/cloud';
import { priceList } from '../../base/facts/clouds/price-lists';
import type { Finding } from '../../base/findings/finding';
import { syntaxFindings } from '../../base/findings/syntax';
import { type Language, type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { parseFile } from '../../base/text/parse';
import { LineIndex } from '../../base/text/tree/lines';
import type { Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { measuredOnDay } from '../../edits/measured-on-day';
import { type SurviveLevel, unstatedSurvival } from '../../input/cluster/survive-objective';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { horizonOf, planOn } from '../../input/formats/plan/period';
import {
  type CatalogueMachine,
  currencyOf,
  type Plan,
  pricesOf,
  statedSurvival,
  wantedRepairWay,
} from '../../input/formats/plan/plan';
import { readPlan } from '../../input/formats/plan/read';
import { planCodes } from '../../input/formats/plan/reader';
import { readParsed } from '../../input/formats/read';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import { levelWord } from '../../model/results/names';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import { hasTiFlashTables } from '../../model/sizing/subject';
import type { InputFile } from '../../workspace/files';
import type { Platform } from '../new/wishes';
import { flagEntries, givesAmount, type PlanFlags } from '../plan/flags';
import { genericCatalogue, genericTestMachines } from './catalogue';
import { cloudCatalogue, cloudTestMachines } from './cloud-catalogue';
import { changesOf, type PlanChanges, planLines } from './plan-lines';
import type { Odds, Reserve } from './recommend/future-loads';

export interface DesignRequest {
  readonly language: Language;
  readonly flags?: PlanFlags;
  /** The keys that an editor's form changes in the plan. `answerPlan` has checked them. */
  readonly changes?: PlanChanges;
  /** Default: `tiup`. */
  readonly platform?: Platform | undefined;
  /** Set to design five copies in two cities, as the edit `layout two-cities` makes them. */
  readonly layout?: 'two-cities' | undefined;
  /** The file name of a new cluster's topology. Default: `topology.yaml`. */
  readonly name?: string;
  /** The months that the design must last. Default: 12. */
  readonly horizon?: number | undefined;
  /** Today's date. A plan with `asOf` is designed for the amounts that are expected from that day on. */
  readonly today?: string | undefined;
  /** The files of today's cluster, to which nodes are added. */
  readonly from?: readonly InputFile[] | undefined;
  /** True to return only the design that is cheapest under the middle estimates. This skips most of the computation. */
  readonly onlyCheapest?: boolean;
  /**
   * True if the caller shows only a first screen. The result then lacks the designs and the options that it does not
   * offer, the savings of the guesses, `objectiveCosts`, and the alternatives in `rejected`. No design has `simulated`,
   * `yearly`, `firstLoad` or `purchases`. The verdict still rests on every check.
   */
  readonly isBrief?: boolean | undefined;
  /** The design whose files will be written. The result then has a verdict on it too. */
  readonly written?: Design['name'] | undefined;
}

/** The uses that a machine may be fit for, best first. */
export const grades = ['production', 'tests', 'any'] as const;
export type Grade = (typeof grades)[number];

export interface Wish {
  readonly plan: Plan;
  readonly machines: readonly CatalogueMachine[];
  /** The options, with the defaults filled in. */
  readonly options: DesignRequest & { readonly horizon: number; readonly platform: Platform };
  /**
   * A function that raises the demand for which nodes are counted, to leave spare capacity. By default, the middle
   * estimates are used.
   */
  readonly reserve?: Reserve;
  /**
   * The sampled futures, and in how many of them a new cluster is allowed to run short. `odds` applies that limit to
   * all resources together, while `reserve` applies the same limit to each resource separately.
   */
  readonly odds?: Odds;
  /**
   * The costs of a query for which a design keeps a margin. It is `assumed` except for the design `cpu-margin`, because
   * the middle of a guessed cost is already that of an untuned application.
   */
  readonly costs: QueryCosts;
  /** True if the search may add or remove TiDB servers to meet `odds` at a lower total cost. */
  readonly tradesTidb?: boolean;
  /** The lowest grade that a new cluster's machines may have. By default, any machine is allowed. */
  readonly grade?: Grade;
  /** True if the design is only compared with others, so its failures are not examined. */
  readonly isTrial?: boolean;
  /** The keys of `prices` that come from the built-in catalogue, and not from the user. */
  readonly listPrices?: readonly ('traffic' | 's3')[];
  /**
   * Prefixes a problem with the position of a key in the user's file. `place` finds the key in the plan. A key that
   * came from a flag has no position.
   */
  readonly problemAt: (place: (plan: Plan) => Place | undefined, problem: Message) => Message;
}

const messages = {
  located: tr('{where}: {problem}'),
  topology: tr(
    '{path} is not a plan file.<cli> To add nodes to this cluster: regionwise design PLAN --from {path}</cli>',
  ),
  rto: tr(
    'A cluster that survives no failure cannot recover in time. Remove objectives.rto, or set objectives.survive to host.',
  ),
  currency: tr('Designs are priced in USD. Give `prices` in USD, or remove them.'),
  budget: tr(
    'A budget needs prices. Write `catalogue: aws` or `catalogue: gcp`, or list your machines with their prices there.',
  ),
};

/** Reads the wish. Refuses a plan or a flag with an error, because a design for part of a plan would be wrong. */
export function readWish(file: InputFile | undefined, options: DesignRequest): Result<Wish> {
  const parsed = parseFile(file?.path ?? 'topology.plan.yaml', file?.text ?? '');
  if (readParsed(parsed).clusters.length > 0)
    return { ok: false, problem: message(messages.topology, { path: parsed.path }) };
  const original = readPlan(parsed);
  const problemAt: Wish['problemAt'] = (place, problem) => {
    const at = place(original.plan);
    if (at === undefined) return problem;
    const { line, character } = new LineIndex(parsed.text).position(absolute(at).from);
    return message(messages.located, { where: `${parsed.path}:${line + 1}:${character + 1}`, problem });
  };
  const error = [...syntaxFindings(parsed, false), ...original.findings].find(isError);
  if (error !== undefined) return { ok: false, problem: problemAt(() => error.at, error.message) };
  if (currencyOf(original.plan) !== 'USD')
    return { ok: false, problem: problemAt((plan) => pricesOf(plan)[0]?.at, message(messages.currency)) };
  const entries = flagEntries(options.flags ?? {});
  if (!entries.ok) return entries;
  // `reread` changes only whole sections and their own keys, so deeper keys are written into the text first.
  const isDeep = ({ path }: PlanEntry) => path.length > 2;
  const text = withPlanEntries(parsed.path, parsed.text, entries.result.filter(isDeep));
  if (!text.ok) return text;
  // An amount from a flag is today's. A plan without `asOf` gets none.
  const day = options.today && planOn(original.plan, options.today).today;
  const newDay = day && givesAmount(entries.result) ? measuredOnDay(original, day, entries.result) : [];
  const { plan, findings } = reread(
    entries.result.some(isDeep) ? readPlan(parseFile(parsed.path, text.result)).plan : original.plan,
    { ...options.changes, ...changesOf([...newDay, ...entries.result.filter((entry) => !isDeep(entry))]) },
  );
  // A valid flag may still contradict the plan, as a catalogue without prices contradicts a budget.
  const contradiction = entries.result.length > 0 ? findings.find(isError) : undefined;
  if (contradiction !== undefined) return { ok: false, problem: contradiction.message };
  const machines = plan.catalogue.length > 0 ? plan.catalogue : builtInMachines(plan);
  const { horizon = horizonOf(plan), platform = 'tiup' } = options;
  const baseWish: Wish = {
    plan,
    machines,
    options: { ...options, horizon, platform },
    costs: 'assumed',
    problemAt,
  };
  // With `--from`, the list prices are added later, so that the prices in today's plan take precedence.
  const wish = options.from === undefined ? withListPrices(baseWish) : baseWish;
  if (survivalOf(wish).unit === 'nothing' && plan.objectives.rto !== undefined)
    return { ok: false, problem: problemAt(({ objectives }) => objectives.rto?.at, message(messages.rto)) };
  // A budget needs prices. With `--from`, they may come from today's plan, so they are checked later.
  return plan.objectives.budget === undefined || hasPrices(wish) || options.from !== undefined
    ? { ok: true, result: wish }
    : { ok: false, problem: problemAt(({ objectives }) => objectives.budget?.at, message(messages.budget)) };
}

/** Returns the fraction of the futures in which a cluster is enough for the wish's horizon, at the wish's `costs`. */
export function likelihoodOf({ options, costs }: Wish, described: Description): number {
  return holdingShareOf(described, options.horizon, costs);
}

/** Applies `changes` to the wish's plan. Keeps the machines, but decides again which list prices the plan needs. */
export function withPlanChanges(wish: Wish, changes: PlanChanges): Wish {
  const listPriceRemovals = Object.fromEntries(
    (wish.listPrices ?? []).map((key) => [`prices.${key}`, undefined]),
  );
  return withListPrices({ ...wish, plan: reread(wish.plan, { ...listPriceRemovals, ...changes }).plan });
}

/** Returns the wish for a test cluster, on the built-in machines. */
export function forTests(wish: Wish): Wish {
  const testWish = withPlanChanges(wish, { environment: 'test' });
  return { ...testWish, machines: builtInMachines(testWish.plan) };
}

/** Returns the built-in machines for a plan. A test cluster may also use the small ones. */
function builtInMachines(plan: Plan): CatalogueMachine[] {
  const list = catalogueListOf({ plan });
  const small = isForTests({ plan }) ? (list ? cloudTestMachines(list) : genericTestMachines()) : [];
  return [...small, ...(list ? cloudCatalogue(list) : genericCatalogue())];
}

export function isForTests({ plan }: Pick<Wish, 'plan'>): boolean {
  return plan.environment?.value === 'test';
}

/** Returns the price list of the cloud that `catalogue` names. */
export function catalogueListOf({ plan }: Pick<Wish, 'plan'>): PriceList | undefined {
  return priceList(plan.catalogueName?.value);
}

/** Returns true if the price of traffic is that of a list, and not the user's own. */
export function hasListedTraffic({ plan: { prices }, listPrices }: Wish): boolean {
  return listPrices?.includes('traffic') || prices.traffic?.at === prices.list?.at;
}

/** Adds the cloud's list prices of traffic and S3, if the cluster needs them and the plan lacks them. */
function withListPrices(wish: Wish): Wish {
  const list = catalogueListOf(wish);
  if (list === undefined) return wish;
  const { plan, options } = wish;
  const isNeeded = {
    traffic: ['zone', 'region'].includes(survivedLevelOf(wish)) || options.platform === 'kubernetes',
    s3: keepsBackups(plan) || (hasTiFlashTables(plan) && options.from === undefined),
  };
  const listPrices = (['traffic', 's3'] as const).filter((key) => isNeeded[key] && !plan.prices[key]);
  const changes = Object.fromEntries(listPrices.map((key) => [`prices.${key}`, servicePricesOf(list)[key]]));
  return { ...wish, plan: reread(plan, changes).plan, listPrices };
}

export function hasPrices({ machines }: Pick<Wish, 'machines'>): boolean {
  return machines.some(({ price }) => price !== undefined);
}

/** Returns the failure that a design must survive. */
export function survivalOf({ plan }: Pick<Wish, 'plan'>): SurviveLevel {
  return statedSurvival(plan) ?? unstatedSurvival.machines;
}

/** Returns the plan's key that makes a design keep room to rebuild what it must survive, unless the wish says otherwise. */
export function rebuildChanges(wish: Wish): PlanChanges {
  const { rebuild } = wish.plan.objectives;
  const needsKey =
    !rebuild && survivalOf(wish).unit === 'domain' && wantedRepairWay(wish.plan) === 'anywhere';
  return needsKey ? { 'objectives.rebuild': survivedLevelOf(wish) } : {};
}

/** Returns the level that a design must survive, in lower case and without the Kubernetes prefix. */
export function survivedLevelOf(wish: Wish): string {
  return levelWord(survivalOf(wish).value).toLowerCase();
}

/** Applies the changes to a plan, and parses it again. */
function reread({ root, path, catalogue }: Plan, changes: PlanChanges) {
  // The list of machines is long, and no other key depends on it, so it is not parsed again.
  const keepsCatalogue = catalogue.length > 0 && !('catalogue' in changes);
  const lines = planLines(root, keepsCatalogue ? { ...changes, catalogue: undefined } : changes);
  const read = readPlan(parseFile(path, `${lines.join('\n')}\n`));
  return keepsCatalogue ? { ...read, plan: { ...read.plan, catalogue } } : read;
}

/** Returns true for an error, and for a figure with two meanings, which could make a design a thousand times too small. */
function isError({ severity, code }: Finding): boolean {
  return severity === 'error' || code === planCodes.ambiguous;
}
