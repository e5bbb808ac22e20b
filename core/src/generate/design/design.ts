/** `design`: from a workload and objectives to the cluster to buy, and its files. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { sizeAssumptions } from '../../answers/size/size';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Finding } from '../../base/findings/finding';
import {
  type Language,
  localized,
  type Message,
  message,
  render,
  type Template,
} from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import type { Result } from '../../base/result';
import { Preview, type Steps } from '../../base/steps';
import type { Design, DesignResult, ObjectiveCost } from '../../model/results/design-result';
import type { AnswerOutcome } from '../../model/results/outcome';
import { trouble, verdictOf } from '../../model/results/verdict';
import { componentNames, roleOf } from '../../model/sizing/components';
import type { InputFile } from '../../workspace/files';
import { alternativesOf } from './alternatives';
import { type Attempt, costMessage, type Found, type Search } from './attempt';
import { billAssumptions } from './bill/assumptions';
import { cents } from './bill/bill';
import { closeReadsNotes, closeReadsOffer } from './bill/close-reads';
import { computeCacheOf } from './bill/compute-cache';
import { purchasesOf } from './bill/purchases';
import { relativeCosts } from './catalogue';
import { futureCount, holdsOf, runsOutOf } from './futures';
import { designGrownCluster, readToday, wishFor } from './grown-cluster';
import { insteadOf } from './instead';
import { leaderNotes } from './leaders';
import { leastRegret, missingWeight, regretAssumption } from './least-regret';
import { designNewCluster, newClusterProblem } from './new-cluster';
import { objectiveCosts } from './objective-costs';
import { catalogueNotes, priceSourcesOf } from './price-notes';
import { changed, type DesignOptions, levelOf, readWish, sizeFlags, type Wish } from './wish';

const messages = {
  noData: {
    en: 'The amount of data is unknown. Give it with --data 500GB, or as workload.data in a plan. For a size in MySQL, use --innodb-size.',
    'zh-cn':
      '数据量未知。请用 --data 500GB 给出，或在规划文件中填写 workload.data。MySQL 中的大小请用 --innodb-size 给出。',
  },
  measured: {
    en: 'observed.storeUsed overrides --{flag}. Remove one of them.',
    'zh-cn': 'observed.storeUsed 会覆盖 --{flag}，请去掉其中之一。',
  },
  nodes: { en: '{count} {name}', 'zh-cn': '{count} 个 {name}' },
  survives: {
    en: '{nodes} survive the loss of any one {level}',
    'zh-cn': '{nodes} 可承受任意 1 个 {level} 故障',
  },
  carries: { en: '{nodes} carry the workload', 'zh-cn': '{nodes} 可承载该负载' },
  add: { en: 'Add {nodes} to meet the plan', 'zh-cn': '增加 {nodes} 即可满足规划' },
  enough: { en: 'Today’s nodes meet the plan', 'zh-cn': '现有节点已满足规划' },
  priced: { en: '{headline}, for {cost}', 'zh-cn': '{headline}，{cost}' },
  summary: { en: '{headline}. The cluster costs {cost}.', 'zh-cn': '{headline}。集群成本：{cost}。' },
  nothing: { en: 'No design meets the plan', 'zh-cn': '没有满足规划的方案' },
  because: {
    en: 'No design meets the plan. {what}: {reason}.',
    'zh-cn': '没有满足规划的方案。{what}：{reason}。',
  },
  noQps: {
    en: 'The QPS is unknown, so only the data decides the counts. Give it with --qps or workload.qps.',
    'zh-cn': 'QPS 未知，节点数仅由数据量决定。请用 --qps 或 workload.qps 给出。',
  },
  known: {
    en: 'The topology had warnings before, and still has them. `regionwise check` lists them.',
    'zh-cn': '拓扑文件原有的警告仍然存在，可用 `regionwise check` 查看。',
  },
} satisfies Record<string, Template>;

export interface Designed {
  readonly result: DesignResult;
  /** For each of `result.designs`, its files by their names in one folder. The topology is the first. */
  readonly files: readonly (readonly InputFile[])[];
}

/**
 * Without `plan`, that of `options.from` is used, or the flags alone. A wish that nothing meets is a result, not a problem.
 * A step that is a number tells the share that is done, and a `Preview` has the result with the cheapest design alone.
 */
export function* designing(plan: InputFile | undefined, options: DesignOptions): Steps<Result<Designed>> {
  const task = readTask(plan, options);
  return task.ok ? { ok: true, result: yield* answer(task.result) } : task;
}

/** Only the `objectiveCosts` of `designing`. Empty where no design meets the plan. */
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

/** Five replicas cost more than three, so a trial, which lists no rejections, takes them only if it must. */
function* searchNewCluster(wish: Wish): Steps<Attempt> {
  if (!wish.isTrial) return yield* designNewCluster(wish);
  const attempt = yield* designNewCluster(wish, [3]);
  return attempt.found || attempt.rejected[0]?.cause === 'budget'
    ? attempt
    : yield* designNewCluster(wish, [5]);
}

/** The next level that the sites allow, else five replicas. It keeps to the other objectives, the budget too. */
function* saferDesign(wish: Wish, { design }: Found): Steps<Found | undefined> {
  const level = ['zone', 'region'].find((wide) => wide === levelOf(wish)) ?? 'host';
  // Regions that the plan does not name would look as cheap and as fast as zones.
  const next =
    level === 'host' ? 'zone' : level === 'zone' && wish.plan.sites.length > 0 ? 'region' : undefined;
  const wider = next && (yield* designNewCluster(changed(wish, { 'objectives.survive': next }), [3])).found;
  return wider ?? (design.replicas < 5 ? (yield* designNewCluster(wish, [5])).found : undefined);
}

function* answer({ wish, search }: Task): Steps<Designed> {
  const { language, horizon = usualHorizon, onlyCheapest } = wish.options;
  const text = (one: Message) => render(one, language);
  const attempt = yield* search(wish);
  const { found } = attempt;
  const rejected = [...attempt.rejected, ...(yield* alternativesOf(wish, found?.candidate))].map(
    ({ what, reason }) => ({
      what: text(what),
      reason: text(reason).replace(/[.。]$/, ''),
    }),
  );
  const schema = 'regionwise/design/1';
  if (found === undefined) {
    const result: DesignResult = {
      schema,
      outcome: verdictOf(
        [{ what: 'design', trouble: trouble('failed', message(messages.nothing)) }],
        [],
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
      notes: [],
      assumptions: [],
    };
    return { result, files: [] };
  }
  const { design, cluster, findings } = found;
  const doubts = doubtsOf(found);
  const headline = headlineOf(design, wish.options.from !== undefined);
  const cost = costMessage(design.costPerMonth, design.costUnit);
  const isIdle = ({ code }: (typeof findings)[number]) => code === 'plan/idle-key';
  const first: DesignResult = {
    schema,
    outcome: designOutcome(
      found,
      design.costUnit === 'USD' && !wish.options.from
        ? [message(messages.priced, { headline, cost }), headline]
        : [headline],
      language,
    ),
    ok: true,
    summary: text(message(messages.summary, { headline, cost })),
    horizon,
    designs: [designOf('cheapest', found, horizon, yield* purchasesOf(wish, found, search))],
    recommended: 'cheapest',
    objectiveCosts: [],
    priceSources: priceSourcesOf(wish),
    rejected,
    instead: [],
    notes: [
      ...doubts,
      ...(design.costUnit === 'relative' ? [message(relativeCosts)] : []),
      ...found.notes,
      ...leaderNotes(design),
      ...closeReadsNotes(wish, found),
      ...catalogueNotes(wish, design),
      ...findings.filter(isIdle).map((finding) => finding.message),
    ].map(text),
    assumptions: [
      ...billAssumptions(found).map(text),
      ...new Set(sizeAssumptions(cluster, horizon).map(text)),
      text(message(regretAssumption, { count: futureCount, weight: missingWeight })),
      ...new Set(
        findings.filter((one) => !isIdle(one) && !isAboutLoad(one)).map((finding) => text(finding.message)),
      ),
    ],
  };
  if (onlyCheapest) return { result: first, files: [found.files] };
  yield new Preview(first);
  yield 0.3;
  const roomier = yield* leastRegret(wish, found, search);
  yield 0.6;
  const safer = wish.options.from ? undefined : yield* saferDesign(wish, found);
  yield 0.85;
  const others = (
    [
      ['recommended', roomier],
      ['safer', safer],
    ] as const
  ).flatMap(([name, one]) => (one === undefined ? [] : [{ name, ...one }]));
  const designs = [...first.designs];
  for (const one of others)
    designs.push(designOf(one.name, one, horizon, yield* purchasesOf(wish, one, search)));
  const notes = [...first.notes, ...(yield* closeReadsOffer(wish, found, search)).map(text)];
  const result = { ...first, designs, notes, objectiveCosts: yield* objectiveCosts(wish, found, search) };
  return { result, files: [found, ...others].map(({ files }) => files) };
}

/** A limit that the design passes and that more nodes do not lift, such as PD's for Regions. */
function isAboutLoad({ code }: Finding): boolean {
  return code === 'resources/region-heartbeats';
}

/** What keeps the answer from being `ok`. */
function doubtsOf({ size: { outcome }, cluster, findings }: Found): Message[] {
  return [
    ...(outcome.status === 'ok'
      ? []
      : [localized((language) => outcome.headline + (language === 'en' ? '.' : '。'))]),
    ...findings.filter(isAboutLoad).map((finding) => finding.message),
    ...(cluster.demand.subject.workload.knowsQueries ? [] : [message(messages.noQps)]),
    ...(findings.some(({ severity }) => severity === 'warning') ? [message(messages.known)] : []),
  ];
}

/** The conditions of `size` on the design, and the design's own. The headline always names the design. */
function designOutcome(
  { size, cluster, findings }: Found,
  headlines: Message[],
  language: Language,
): AnswerOutcome {
  const { knowsQueries } = cluster.demand.subject.workload;
  const warning = (isTrue: boolean) => (isTrue ? trouble('warning', ...headlines) : undefined);
  const checks = [
    ...size.outcome.conditions.map(({ what, status, rests }) => ({
      what,
      trouble: status === 'ok' ? undefined : trouble(status, ...headlines),
      rests: [{ sources: rests }],
    })),
    { what: 'pd-regions', trouble: warning(findings.some(isAboutLoad)) },
    {
      what: 'workload',
      trouble: warning(!knowsQueries),
      rests: knowsQueries ? [] : [{ sources: ['workload.qps'] }],
    },
    { what: 'files', trouble: warning(findings.some(({ severity }) => severity === 'warning')) },
  ];
  return verdictOf(checks, headlines, language);
}

function headlineOf({ nodes: all, survives: level }: Found['design'], isGrown: boolean): Message {
  const added = all.filter((one) => one.added > 0);
  const nodes = localized((language) =>
    joinList(
      [...groupBy(added, ({ component }) => (isGrown ? component : roleOf(component)))].map(
        ([component, own]) =>
          render(
            message(messages.nodes, {
              count: sum(own.map((one) => one.added)),
              name: componentNames[component],
            }),
            language,
          ),
      ),
      language,
    ),
  );
  if (isGrown) return message(added.length === 0 ? messages.enough : messages.add, { nodes });
  return message(level === 'none' ? messages.carries : messages.survives, { nodes, level });
}

function designOf(
  name: Design['name'],
  { design, cluster }: Found,
  horizon: number,
  purchases: Design['purchases'],
): Design {
  return {
    name,
    ...design,
    holds: holdsOf(cluster, horizon),
    risks: [],
    runsOut: runsOutOf(cluster, horizon),
    purchases,
    ...computeCacheOf(cluster, horizon),
    nodes: design.nodes.map((one) => ({ ...one, costPerMonth: cents(one.costPerMonth) })),
  };
}
