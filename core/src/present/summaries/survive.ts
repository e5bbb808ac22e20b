/**
 * Builds the summary of the `survive` command, with one row for each kind of failure. A `WorstFailure` sums up one
 * kind:
 * - `example` is a failure with the worst effect.
 * - `count` is the number of all failures of the kind.
 * - `bad` is the number of those that overload or interrupt the service.
 */

import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { isMachineLevel } from '../../input/cluster/level-names';
import { levelSummary, type WorstFailure } from '../../model/results/level-summary';
import { levelName, partName } from '../../model/results/names';
import type { NextStep } from '../../model/results/next-step';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import type { FailureEffect, FailureResult, FailureTable, SurviveResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { isWorse } from '../../model/results/verdict';
import { legacySummaryOf } from '../legacy';
import type { Cell, Summary, Value } from '../summary';
import { repairCell, serviceCell, withFileDoubt } from './failure-cells';
import { commandForSameCluster, leftColumn, repairPriceNotes, type SummaryOptions } from './parts';
import { linkNotes, linkRows, linkSections, linkSteps } from './survive/links';
import { surviveSections } from './survive-sections';
import { yearlyNotes, yearlySections } from './yearly';

const messages = {
  oneStore: tr('1 store'),
  stores: tr('{count} stores'),
  oneReplica: tr('1 replica'),
  replicas: tr('{count} replicas'),
  down: tr('Already down: {names}. Each failure above comes on top of that.'),
  fails: tr('If this fails'),
  failsToo: tr('If this fails too'),
  service: tr('Service'),
  repair: tr('Repair'),
  example: tr('Example'),
  one: tr('one {level}'),
  two: tr('two {level}s'),
  twoTikv: tr('two TiKV {level}s'),
  simulate: tr('See what happens when {domain} fails.'),
  size: tr('Find out how many nodes the load needs.'),
  why: tr('Find out why PD cannot repair the loss of {domain}.'),
};

/**
 * The failures of one level across all data classes. `one` is the worst loss of a single domain, and `two` is the worst
 * loss of two domains.
 */
interface Level<Failure = FailureResult> {
  readonly name: string;
  readonly failures: readonly Failure[];
  readonly one: WorstFailure<Failure> | undefined;
  readonly two: WorstFailure<Failure> | undefined;
}

/** The marks for the question of `--down` and `--require`: is it safe to take nodes down? */
const safetyStatus = { safe: 'ok', unsafe: 'failed', unknown: 'unknown' } as const;

/** The maximum number of rows in the table. If there are more levels, those just below the coarsest are left out. */
const maxTableRows = 8;

/** Returns the effect of the worst failure of each level, from the finest level to the coarsest. */
export function surviveSummary(result: SurviveResult, options: SummaryOptions): Summary {
  const { language } = options;
  const format = formatIn(language);
  const { cluster, stores, replicas, safety, down } = result;
  const levels = levelsOf(result);
  const ofLinks = linkRows(result, language);
  const rows = [...rowsOf(levels, result, language, maxTableRows - ofLinks.length), ...ofLinks];
  // The fourth column, the example, is left out if it is empty.
  const hasExamples = rows.some((row) => row[3] !== '');
  // `result.now` is set if some data is offline already.
  const headings = [
    result.now || safety?.down.length ? messages.failsToo : messages.fails,
    messages.service,
    messages.repair,
    messages.example,
  ];
  const columns = headings.slice(0, hasExamples ? 4 : 3).map((heading) => leftColumn(format(heading)));
  // The headline and its assumptions then say as much as the sentence on safety.
  const isPlainlySafe =
    result.outcome.status === 'ok' && safety?.answer === 'safe' && safety.down.length === 0 && !down;
  const notes: Value[] = [
    ...(safety === undefined
      ? []
      : [{ text: safety.sentence, status: safetyStatus[safety.answer], isDetail: isPlainlySafe }]),
    ...(down === undefined || safety !== undefined || result.now !== undefined
      ? []
      : [{ text: format(messages.down, { names: abbreviatedList(down) }), status: 'warning' as const }]),
    ...linkNotes(result, language),
    ...repairPriceNotes(result),
    ...(rows.length === 0 ? [{ text: result.verdict }] : []),
    ...(result.classes ?? [])
      .filter((dataClass) => dataClass.levels.length === 0)
      .map(({ verdict }) => ({ text: verdict })),
    ...yearlyNotes(result.yearly, format),
  ];
  return legacySummaryOf(result, options, {
    subject: [
      cluster,
      format(stores === 1 ? messages.oneStore : messages.stores, { count: stores }),
      format(replicas === 1 ? messages.oneReplica : messages.replicas, { count: replicas }),
    ],
    ...(rows.length > 0 && { table: { columns, rows: rows.map((row) => row.slice(0, columns.length)) } }),
    notes,
    next: linkSteps(result, options) ?? nextSteps(result, levels, options),
    sections: [
      ...yearlySections(result.yearly, format),
      ...linkSections(result, language),
      ...surviveSections(result, language),
    ],
  });
}

/**
 * Returns the levels, finest first. A label such as `host` is merged with the level of the machines. The level of
 * single stores is dropped if it adds nothing.
 */
export function levelsOf<Failure extends FailureEffect>({
  levels,
  classes = [],
  stores,
}: FailureTable<Failure>): Level<Failure>[] {
  const levelsByKind = groupBy([...levels].reverse(), ({ level }) =>
    isMachineLevel(level) ? 'machine' : level,
  );
  const allLevels = [...levelsByKind.values()].map((mergedLevels): Level<Failure> => {
    const [firstLevel] = mergedLevels;
    const failures = [{ levels }, ...classes]
      .flatMap((dataClass) => dataClass.levels)
      .filter(({ level }) => mergedLevels.some((merged) => merged.level === level))
      .flatMap((level) => level.failures);
    const name = firstLevel.ofPods
      ? 'Pod'
      : mergedLevels.length > 1
        ? 'machine'
        : levelName(firstLevel.level);
    return { name, failures, ...levelSummary({ ...firstLevel, failures }) };
  });
  const [finest, ...coarser] = allLevels;
  // Keep the store level only if losing a machine is harmful, and losing a store has a different effect. The headline
  // names the smallest harmful failure, which may then be a store.
  const harmOf = (level?: Level<Failure>) =>
    `${level?.one?.state} ${level?.one?.example.unavailable.toFixed(3)}`;
  const differsFromNextLevel = harmOf(coarser[0]) !== harmOf(finest);
  const isFinestStoreLevel = finest?.name === 'store';
  const survivesMachine = coarser[0]?.one?.bad === 0;
  return stores === 0
    ? []
    : isFinestStoreLevel && (!differsFromNextLevel || survivesMachine)
      ? coarser
      : allLevels;
}

/** Returns the worst effect of losing one domain of each level, and of losing two machines, as the table shows them. */
export function worstLosses(result: FailureTable, language: Language): ComparedOption['losses'] {
  const levels = levelsOf(result);
  const loss = (level: Level<FailureEffect> | undefined, count: 1 | 2) => {
    const example = (count === 1 ? level?.one : level?.two)?.example;
    if (level === undefined || example === undefined) return [];
    const { status = 'ok', text } = serviceCell(example, language, classOf(example, result)?.names);
    // A level that is named after a label such as `host` is the same row as the machines of another cluster.
    const name = isMachineLevel(level.name) ? 'machine' : level.name;
    const domains = count === 1 && status === 'failed' ? markedDomains(level, language) : [];
    const likely =
      status === 'unknown' &&
      example.likely &&
      ({ likely: example.likely[0]?.status === 'failed' ? 'failed' : 'ok' } as const);
    const parts = count === 2 && { parts: pairParts(level, result, language) };
    return {
      level: name,
      count,
      status,
      effect: text,
      ...likely,
      ...parts,
      ...(domains.length > 0 && { domains }),
    };
  };
  return [
    ...levels.flatMap((level) => loss(level, 1)),
    ...[
      loss(
        levels.find(({ name }) => ['machine', 'Pod'].includes(name) || isMachineLevel(name)),
        2,
      ),
    ].flat(),
  ];
}

/** Returns the worst that two domains do to the service and to the data, each as if the other stayed up. */
function pairParts({ name, failures }: Level<FailureEffect>, result: FailureTable, language: Language) {
  const pairs = failures.filter(({ domains }) => domains.length === 2);
  const worstOf = (some: FailureEffect[]) =>
    levelSummary({ level: name, count: 0, failures: some }).two?.example;
  const outage = worstOf(pairs.filter(({ service }) => stopsService(service)));
  const [offline] = pairs
    .filter(({ breaches }) => breaches.some(({ what, status }) => what === 'quorums' && status === 'failed'))
    .sort((a, b) => b.lost - a.lost || b.unavailable - a.unavailable);
  const dataOnly = offline && {
    ...offline,
    service: { pd: 'quorum', tidb: 1, ok: false } as const,
    breaches: offline.breaches.filter(({ what }) => what === 'quorums'),
  };
  const isDataUp = pairs.every(({ breaches }) => breaches.every(({ what }) => what !== 'quorums'));
  return {
    ...(isDataUp && { isDataUp }),
    ...(outage && { service: serviceCell({ ...outage, lost: 0, unavailable: 0 }, language).text }),
    ...(dataOnly && { data: serviceCell(dataOnly, language, classOf(offline, result)?.names).text }),
  };
}

/** Returns the mark of each domain of a level that has at most three, such as cities. Empty if all of them fail. */
function markedDomains({ failures }: Level<FailureEffect>, language: Language) {
  const singles = failures.filter(({ domains }) => domains.length === 1);
  const marked = [...groupBy(singles, ({ domains }) => domains[0] ?? '')].map(([path, ofDomain]) => ({
    name: path.slice(path.lastIndexOf('=') + 1),
    status: ofDomain
      .map((failure) => serviceCell(failure, language).status ?? 'ok')
      .reduce((worst, status) => (isWorse(status, worst) ? status : worst)),
  }));
  // A failure may stand for several equal ones, whose names it does not list.
  const namesAll = marked.length <= 3 && singles.every(({ count }) => count === 1);
  return namesAll && marked.some(({ status }) => status !== 'failed')
    ? marked.sort((a, b) => Number(isWorse(a.status, b.status)) - Number(isWorse(b.status, a.status)))
    : [];
}

/** Returns the data class with its own rules that a failure is about, or undefined for the data under the default rules. */
function classOf(failure: FailureEffect, { classes = [] }: FailureTable) {
  return classes.find(({ levels }) => levels.some(({ failures }) => failures.includes(failure)));
}

function rowsOf(
  levels: readonly Level[],
  result: SurviveResult,
  language: Language,
  maxRows: number,
): Cell[][] {
  const format = formatIn(language);
  const row = (template: Template, { name, failures }: Level, worst: WorstFailure | undefined): Cell[][] => {
    if (worst === undefined) return [];
    const { example } = worst;
    const service = withFileDoubt(
      serviceCell(example, language, classOf(example, result)?.names),
      result,
      language,
    );
    const failuresOfSameSize = failures.filter(({ domains }) => domains.length === example.domains.length);
    // If the example interrupts the service, show its repair. Otherwise show the worst repair of the row's failures.
    const failureForRepair =
      example.unavailable > 0 || stopsService(example.service) ? example : worstRepair(failuresOfSameSize);
    // An example is named only if the failures of this row differ in their effect.
    const namesExample =
      service.status === 'failed' &&
      !result.now?.lacksZones &&
      (worst.bad < worst.count || example.count < worst.count);
    const names = namesExample ? example.domains.map((path) => partName(path)).join(' + ') : '';
    return [
      [format(template, { level: name }), service, repairCell(failureForRepair ?? example, language), names],
    ];
  };
  const singleFailureRows = levels.flatMap((level) => row(messages.one, level, level.one));
  // Failures of two domains are shown only for levels that survive the loss of one domain. The finest of these levels
  // always gets a row. A coarser level gets a row only if it also survives the loss of two domains.
  const survivedLevels = levels.filter(
    ({ one, name }) => one?.bad === 0 && (name !== 'store' || levels.length === 1),
  );
  const pairRows = survivedLevels
    .filter(({ two }, index) => index === 0 || two?.bad === 0)
    .flatMap((level) => [
      ...row(messages.two, level, level.two),
      ...row(messages.twoTikv, level, worstDataOnlyPair(level)),
    ]);
  const keptSingleRows =
    singleFailureRows.length > maxRows
      ? [...singleFailureRows.slice(0, maxRows - 1), ...singleFailureRows.slice(-1)]
      : singleFailureRows;
  return [...keptSingleRows, ...pairRows].slice(0, maxRows);
}

/**
 * Returns the worst loss of two domains that takes data offline but leaves PD and TiDB running. It needs a row only if
 * the level's worst pair hides it, by stopping PD or TiDB without losing data. Otherwise the result is undefined.
 */
function worstDataOnlyPair({ name, failures, two }: Level): WorstFailure | undefined {
  if (two === undefined || two.example.lost > 0 || !stopsService(two.example.service)) return undefined;
  const dataOnlyFailures = failures.filter(
    ({ unavailable, service }) => unavailable > 0 && !stopsService(service),
  );
  return levelSummary({ level: name, count: 0, failures: dataOnlyFailures }).two;
}

/**
 * Returns the failure with the worst repair. `repairCell` gives no status if the repair has to wait or is not needed,
 * so these two cases get names here.
 */
function worstRepair(failures: readonly FailureResult[]): FailureResult | undefined {
  const rank = (failure: FailureResult) => {
    const { status = failure.heals ? 'not-needed' : 'waits' } = repairCell(failure, 'en');
    return ['not-needed', 'ok', 'waits', 'unknown', 'warning', 'failed'].indexOf(status);
  };
  return failures.reduce(
    (worst, failure) => (worst && rank(worst) >= rank(failure) ? worst : failure),
    failures[0],
  );
}

/**
 * Returns the next steps to suggest. The commands built here only read, so their effect on the cluster needs no check.
 */
function nextSteps(
  result: SurviveResult,
  levels: readonly Level[],
  options: SummaryOptions,
): readonly NextStep[] {
  const format = formatIn(options.language);
  const { outcome, safety, next } = result;
  const step = (template: Template, command: string, domain?: string): NextStep[] => {
    const failFlag = domain === undefined ? [] : ['--fail', [...(safety?.down ?? []), domain].join(',')];
    return [
      {
        title: format(template, { domain: partName(domain ?? '') }),
        commands: [commandForSameCluster(result, options, command, ...failFlag)],
      },
    ];
  };
  if (outcome.status === 'unknown' && next.length > 0) return next;
  const harmful = levels.find(({ one }) => one?.bad)?.one;
  if (harmful !== undefined && outcome.status === 'failed') {
    const domain = safety?.unsafe[0] ?? harmful.example.domains[0];
    return harmful.state === 'overload'
      ? step(messages.size, 'size')
      : step(messages.simulate, 'simulate', domain);
  }
  const unrepairable = levels[0]?.failures.find(
    ({ domains, healing, breaches }) =>
      domains.length === 1 && healing.outcome === 'blocked' && breaches.some(({ what }) => what === 'repair'),
  );
  if (unrepairable !== undefined) return step(messages.why, 'why', unrepairable.domains[0]);
  const coarsestDomain = levels.at(-1)?.one?.example.domains[0];
  return next.length > 0 || coarsestDomain === undefined
    ? next
    : step(messages.simulate, 'simulate', coarsestDomain);
}
