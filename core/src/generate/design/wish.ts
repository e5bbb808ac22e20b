/**
 * Reads a wish, which is everything that a design must meet: a plan, the flags that override its keys, and the
 * machines to choose from.
 */

import { usualHorizon } from '../../answers/size/count-nodes';
import type { Finding } from '../../base/findings/finding';
import { syntaxFindings } from '../../base/findings/syntax';
import { type Language, type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { doubleQuoted } from '../../base/text/edit/render';
import { parseFile } from '../../base/text/parse';
import { LineIndex } from '../../base/text/tree/lines';
import type { Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { type SurviveLevel, unstatedSurvival } from '../../input/cluster/survive-objective';
import type { CatalogueMachine, Plan } from '../../input/formats/plan/plan';
import { currencyOf, pricesOf } from '../../input/formats/plan/plan';
import { readPlan } from '../../input/formats/plan/read';
import { readParsed } from '../../input/formats/read';
import { levelWord } from '../../model/results/names';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import { hasTiFlashTables } from '../../model/sizing/subject';
import type { InputFile } from '../../workspace/files';
import type { Platform } from '../new/wishes';
import { awsPlanPrices } from '../plan/aws-prices';
import { awsCatalogue, awsTestMachines } from './aws-catalogue';
import { genericCatalogue, genericTestMachines } from './catalogue';
import { type PlanChanges, planLines } from './plan-lines';
import type { Odds, Reserve } from './recommend/room';

/** The flags that override a key of the plan. */
const planFlags = {
  data: 'workload.data',
  'innodb-size': 'workload.innodbSize',
  'export-size': 'workload.exportSize',
  'size-on-disk': 'workload.sizeOnDisk',
  qps: 'workload.qps',
  survive: 'objectives.survive',
  catalogue: 'catalogue',
  environment: 'environment',
} as const;

/** The flags that give the amount of data. */
export const sizeFlags = ['data', 'innodb-size', 'export-size', 'size-on-disk'] as const;

export interface DesignOptions {
  readonly language: Language;
  readonly flags?: Readonly<Partial<Record<keyof typeof planFlags, string | undefined>>>;
  /** The keys that an editor's form changes in the plan. `answerPlan` has checked them. */
  readonly changes?: PlanChanges;
  /** Default: `tiup`. */
  readonly platform?: Platform | undefined;
  /** The file name of a new cluster's topology. Default: `topology.yaml`. */
  readonly name?: string;
  /** The months that the design must last. Default: 12. */
  readonly horizon?: number | undefined;
  /** The files of today's cluster, to which nodes are added. */
  readonly from?: readonly InputFile[] | undefined;
  /** True to return only the cheapest design by the middle estimates. The other designs take most of the time. */
  readonly onlyCheapest?: boolean;
}

/** The uses that a machine may be fit for, best first. */
export const grades = ['production', 'tests', 'any'] as const;
export type Grade = (typeof grades)[number];

export interface Wish {
  readonly plan: Plan;
  readonly machines: readonly CatalogueMachine[];
  /** The options, with the defaults filled in. */
  readonly options: DesignOptions & { readonly horizon: number; readonly platform: Platform };
  /** The change to the demand that nodes are counted for. By default, the middle estimates are used. */
  readonly reserve?: Reserve;
  /**
   * How many futures a new cluster may miss over all resources. `reserve` then allows that number for each single
   * resource.
   */
  readonly odds?: Odds;
  /** True if TiDB's count may differ from what its own load needs, to meet the odds at a lower cost. */
  readonly tradesTidb?: boolean;
  /** The lowest grade that a new cluster's machines may have. By default, any machine is allowed. */
  readonly grade?: Grade;
  /** True if the design is only compared with others, so its failures are neither examined nor simulated. */
  readonly isTrial?: boolean;
  /** The keys of `prices` that come from the built-in catalogue, and not from the user. */
  readonly listPrices?: readonly (keyof typeof awsPlanPrices)[];
  /** Prefixes a problem with the position of a key in the user's file. A key that came from a flag has no position. */
  readonly problemAt: (place: (plan: Plan) => Place | undefined, problem: Message) => Message;
}

const messages = {
  located: tr('{where}: {problem}'),
  topology: tr('{path} is not a plan. To add nodes to this cluster: regionwise design PLAN --from {path}'),
  twoSizes: tr('--{size} and --{second} both give the amount of data. Leave out one of them.'),
  rto: tr(
    'A cluster that survives no failure cannot recover in time. Remove objectives.rto, or set objectives.survive to host.',
  ),
  currency: tr('Designs are priced in USD. Give `prices` in USD, or remove them.'),
  budget: tr('A budget needs prices. Write `catalogue: aws`, or list your machines with their prices there.'),
};

/** Reads the wish. Refuses a plan or a flag with an error, because a design for part of a plan would be wrong. */
export function readWish(file: InputFile | undefined, options: DesignOptions): Result<Wish> {
  const parsed = parseFile(file?.path ?? 'topology.plan.yaml', file?.text ?? '');
  if (readParsed(parsed).clusters.length > 0)
    return { ok: false, problem: message(messages.topology, { path: parsed.path }) };
  const own = readPlan(parsed);
  const problemAt: Wish['problemAt'] = (place, problem) => {
    const at = place(own.plan);
    if (at === undefined) return problem;
    const { line, character } = new LineIndex(parsed.text).position(absolute(at).from);
    return message(messages.located, { where: `${parsed.path}:${line + 1}:${character + 1}`, problem });
  };
  const error = [...syntaxFindings(parsed, false), ...own.findings].find(isError);
  if (error !== undefined) return { ok: false, problem: problemAt(() => error.at, error.message) };
  if (currencyOf(own.plan) !== 'USD')
    return { ok: false, problem: problemAt((plan) => pricesOf(plan)[0]?.at, message(messages.currency)) };
  const [size, second] = sizeFlags.filter((flag) => options.flags?.[flag] !== undefined);
  if (size !== undefined && second !== undefined)
    return { ok: false, problem: message(messages.twoSizes, { size, second }) };
  const changes: Record<string, string | undefined> = { ...options.changes };
  // A flag replaces the plan's size, whichever key has it.
  for (const flag of sizeFlags) if (size !== undefined && flag !== size) changes[planFlags[flag]] = undefined;
  for (const [flag, text] of Object.entries(options.flags ?? {})) {
    const key = Object.entries(planFlags).find(([name]) => name === flag)?.[1];
    if (text === undefined || key === undefined) continue;
    // `new` uses the word `nothing` for `none`.
    const value = flag === 'survive' && text === 'nothing' ? 'none' : text.trim();
    changes[key] = /^\w[\w ./%]*$/.test(value) ? value : doubleQuoted(value);
    const wrong = reread(own.plan, changes).findings.find(isError);
    if (wrong !== undefined)
      return {
        ok: false,
        problem: message(messages.located, { where: `--${flag}`, problem: wrong.message }),
      };
  }
  const { plan } = reread(own.plan, changes);
  const machines = plan.catalogue.length > 0 ? plan.catalogue : builtInMachines(plan);
  const { horizon = usualHorizon, platform = 'tiup' } = options;
  const asked = { plan, machines, options: { ...options, horizon, platform }, problemAt };
  const wish = options.from === undefined ? withListPrices(asked) : asked;
  if (survivalOf(wish).unit === 'nothing' && plan.objectives.rto !== undefined)
    return { ok: false, problem: problemAt(({ objectives }) => objectives.rto?.at, message(messages.rto)) };
  return plan.objectives.budget === undefined || hasPrices(wish) || options.from !== undefined
    ? { ok: true, result: wish }
    : { ok: false, problem: problemAt(({ objectives }) => objectives.budget?.at, message(messages.budget)) };
}

/** Returns the wish with changed keys in its plan. Its machines stay the same. */
export function changed(wish: Wish, changes: PlanChanges): Wish {
  const listed = Object.fromEntries((wish.listPrices ?? []).map((key) => [`prices.${key}`, undefined]));
  return withListPrices({ ...wish, plan: reread(wish.plan, { ...listed, ...changes }).plan });
}

/** Returns the wish for a test cluster, on the built-in machines. */
export function forTests(wish: Wish): Wish {
  const own = changed(wish, { environment: 'test' });
  return { ...own, machines: builtInMachines(own.plan) };
}

/** Returns the built-in machines for a plan. A test cluster may also use the small ones. */
function builtInMachines(plan: Plan): CatalogueMachine[] {
  const [usual, small] = isOnAws({ plan })
    ? [awsCatalogue, awsTestMachines]
    : [genericCatalogue, genericTestMachines];
  return [...(isForTests({ plan }) ? small() : []), ...usual()];
}

export function isForTests({ plan }: Pick<Wish, 'plan'>): boolean {
  return plan.environment?.value === 'test';
}

export function isOnAws({ plan }: Pick<Wish, 'plan'>): boolean {
  return plan.catalogueName?.value === 'aws';
}

/**
 * Adds the catalogue's prices that the cluster needs and the plan lacks. With `--from`, `wishFor` first adds today's
 * prices.
 */
function withListPrices(wish: Wish): Wish {
  if (!isOnAws(wish)) return wish;
  const { plan, options } = wish;
  const isNeeded = {
    traffic: ['zone', 'region'].includes(levelOf(wish)) || options.platform === 'kubernetes',
    s3: keepsBackups(plan) || (hasTiFlashTables(plan) && options.from === undefined),
  };
  const listPrices = (['traffic', 's3'] as const).filter((key) => isNeeded[key] && !plan.prices[key]);
  const changes = Object.fromEntries(listPrices.map((key) => [`prices.${key}`, awsPlanPrices[key]]));
  return { ...wish, plan: reread(plan, changes).plan, listPrices };
}

export function hasPrices({ machines }: Pick<Wish, 'machines'>): boolean {
  return machines.some(({ price }) => price !== undefined);
}

/** Returns the failure that a design must survive. */
export function survivalOf({ plan }: Pick<Wish, 'plan'>): SurviveLevel {
  return plan.objectives.survive ?? unstatedSurvival.machines;
}

/** Returns the level that a design must survive, in lower case and without the Kubernetes prefix. */
export function levelOf(wish: Wish): string {
  return levelWord(survivalOf(wish).value).toLowerCase();
}

function reread({ root, path, catalogue }: Plan, changes: PlanChanges) {
  // The list of machines is long, and no other key depends on it, so it is not parsed again.
  const keepsList = catalogue.length > 0 && !('catalogue' in changes);
  const lines = planLines(root, keepsList ? { ...changes, catalogue: undefined } : changes);
  const read = readPlan(parseFile(path, `${lines.join('\n')}\n`));
  return keepsList ? { ...read, plan: { ...read.plan, catalogue } } : read;
}

function isError({ severity }: Finding): boolean {
  return severity === 'error';
}
