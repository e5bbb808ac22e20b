/**
 * Builds the summary of the `survive` command, with one row for each kind of failure. A `WorstFailure` sums up one
 * kind:
 * - `example` is a failure with the worst effect.
 * - `count` is the number of all failures of the kind.
 * - `bad` is the number of those that overload or interrupt the service.
 */

import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, message, type Template, tr } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { levelSummary, type WorstFailure } from '../../model/results/level-summary';
import { levelName, partName } from '../../model/results/names';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import type { ClusterReport } from '../../model/results/report';
import type { FailureEffect, FailureResult, FailureTable, SurviveResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { isWorse } from '../../model/results/verdict';
import type { Cell, Summary } from '../summary';
import { repairCell, serviceCell, withFileDoubt } from './failure-cells';
import { leftColumn, type SummaryOptions, summaryOf } from './parts';
import { surviveKeyFigures } from './survive/key-figures';
import type { LevelFailures } from './survive/level';
import { linkRows, linkSections } from './survive/links';
import { narrowService, withNarrowExamples } from './survive/narrow-cells';
import { surviveSections } from './survive/sections';
import { surviveStatements } from './survive/statements';
import { yearlySections } from './yearly';

const messages = {
  oneStore: tr('1 store'),
  stores: tr('{count} stores'),
  oneReplica: tr('1 replica'),
  replicas: tr('{count} replicas'),
  fails: tr('If this fails'),
  failsToo: tr('If this fails too'),
  service: tr('Service'),
  repair: tr('Replica repair'),
  example: tr('Example'),
  one: tr('one {level}'),
  two: tr('two {level}s'),
  twoTikv: tr('two TiKV {level}s'),
  everyFailure: tr('every failure'),
  everyLink: tr('every link'),
  causes: tr('causes of outage'),
  policies: tr('the data under each policy or rule'),
  more: tr('To learn more'),
};

/** Returns the effect of the worst failure of each level, from the finest level to the coarsest. */
export function surviveSummary(
  result: SurviveResult,
  options: SummaryOptions & Pick<ClusterReport, 'downtime'>,
): Summary {
  const { language } = options;
  const format = formatIn(language);
  const { cluster, stores, replicas, safety, yearly, worstLink, classes } = result;
  const levels = levelsOf(result);
  const rows = [...rowsOf(levels, result, language), ...linkRows(result, language)];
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
  const statements = surviveStatements(result, levels, options);
  // After a ✓, the only step just shows more, and is no task.
  const needsNothing =
    result.outcome.status === 'ok' &&
    statements.every(({ part, id }) => part !== 'todo' || ['simulate', 'cut-link'].includes(id));
  const more = [
    yearly?.outageMs && messages.causes,
    worstLink && messages.everyLink,
    rows.length > 0 && messages.everyFailure,
    classes && messages.policies,
  ];
  return summaryOf(result, options, {
    subject: [
      cluster,
      format(stores === 1 ? messages.oneStore : messages.stores, { count: stores }),
      format(replicas === 1 ? messages.oneReplica : messages.replicas, { count: replicas }),
    ],
    ...(rows.length > 0 && {
      table: withNarrowExamples({ columns, rows: rows.map((row) => row.slice(0, columns.length)) }, language),
    }),
    keyFigures: () => surviveKeyFigures(result, levels, options.downtime),
    statements: statements.map((one) =>
      needsNothing && one.part === 'todo' ? { ...one, isExtra: true } : one,
    ),
    isUrgent: statements.some(({ id }) => id === 'bring-back'),
    todoTitle: needsNothing ? messages.more : undefined,
    more: more.flatMap((template) => (template ? message(template) : [])),
    sections: () => [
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
}: FailureTable<Failure>): LevelFailures<Failure>[] {
  const levelsByKind = groupBy([...levels].reverse(), ({ level }) =>
    isMachineLevel(level) ? 'machine' : level,
  );
  const allLevels = [...levelsByKind.values()].map((mergedLevels): LevelFailures<Failure> => {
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
  const harmOf = (level?: LevelFailures<Failure>) =>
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
  const loss = (level: LevelFailures<FailureEffect> | undefined, count: 1 | 2) => {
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
function pairParts(
  { name, failures }: LevelFailures<FailureEffect>,
  result: FailureTable,
  language: Language,
) {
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
function markedDomains({ failures }: LevelFailures<FailureEffect>, language: Language) {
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

function rowsOf(levels: readonly LevelFailures[], result: SurviveResult, language: Language): Cell[][] {
  const format = formatIn(language);
  const row = (
    template: Template,
    { name, failures }: LevelFailures,
    worst: WorstFailure | undefined,
  ): Cell[][] => {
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
      [
        format(template, { level: name }),
        template === messages.one ? narrowService(service, example, levels, language) : service,
        repairCell(failureForRepair ?? example, language, name === 'Pod'),
        names,
      ],
    ];
  };
  const singleFailureRows = levels.flatMap((level) =>
    [level.one, widestOutage(level, result)].flatMap((worst) => row(messages.one, level, worst)),
  );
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
  return [...singleFailureRows, ...pairRows];
}

/** Returns the loss of one domain that takes most offline, if the level's worst loss hides it by destroying some data. */
function widestOutage({ failures, one }: LevelFailures, result: SurviveResult): WorstFailure | undefined {
  if (one === undefined || one.example.lost === 0) return undefined;
  const [widest] = failures
    .filter(
      (failure) => failure.domains.length === 1 && classOf(failure, result) === classOf(one.example, result),
    )
    .sort((a, b) => b.unavailable - a.unavailable);
  return widest && widest.unavailable > one.example.unavailable ? { ...one, example: widest } : undefined;
}

/**
 * Returns the worst loss of two domains that takes data offline but leaves PD and TiDB running. It needs a row only if
 * the level's worst pair hides it, by stopping PD or TiDB without losing data. Otherwise the result is undefined.
 */
function worstDataOnlyPair({ name, failures, two }: LevelFailures): WorstFailure | undefined {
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
