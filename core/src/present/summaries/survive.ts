/** Builds the summary of `survive`, with one row for each kind of failure. */

import { listed } from '../../answers/conditions/name-lists';
import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { levelSummary, type WorstFailure } from '../../model/results/level-summary';
import { levelName, partName } from '../../model/results/names';
import type { NextStep } from '../../model/results/next-step';
import type { FailureResult, SurviveResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import type { Cell, Summary, Value } from '../summary';
import { repairCell, serviceCell } from './failure-cells';
import { left, ownCommand, type SummaryOptions, summaryOf } from './parts';
import { surviveSections } from './survive-sections';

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

/** The failures of one level across all classes of data, with the worst single failure and the worst pair. */
interface Level {
  readonly name: string;
  readonly failures: readonly FailureResult[];
  readonly one: WorstFailure | undefined;
  readonly two: WorstFailure | undefined;
}

const safetyStatus = { safe: 'ok', unsafe: 'failed', unknown: 'unknown' } as const;

/** The most rows in the table. If there are more levels, the finest ones and the coarsest are kept. */
const rowsMost = 8;

/** Returns the effect of the worst failure of each level, from the finest level to the coarsest. */
export function surviveSummary(result: SurviveResult, options: SummaryOptions): Summary {
  const { language } = options;
  const format = formatIn(language);
  const { cluster, stores, replicas, safety, down } = result;
  const levels = levelsOf(result);
  const rows = rowsOf(levels, result, language);
  const hasExamples = rows.some((row) => row[3] !== '');
  const heads = [
    result.now ? messages.failsToo : messages.fails,
    messages.service,
    messages.repair,
    messages.example,
  ];
  const columns = heads.slice(0, hasExamples ? 4 : 3).map((head) => left(format(head)));
  const notes: Value[] = [
    ...(safety === undefined ? [] : [{ text: safety.sentence, status: safetyStatus[safety.answer] }]),
    ...(down === undefined || safety !== undefined || result.now !== undefined
      ? []
      : [{ text: format(messages.down, { names: listed(down) }), status: 'warning' as const }]),
    ...(rows.length === 0 ? [{ text: result.verdict }] : []),
    ...(result.classes ?? [])
      .filter((data) => data.levels.length === 0)
      .map(({ verdict }) => ({ text: verdict })),
  ];
  return summaryOf(result, options, {
    subject: [
      cluster,
      format(stores === 1 ? messages.oneStore : messages.stores, { count: stores }),
      format(replicas === 1 ? messages.oneReplica : messages.replicas, { count: replicas }),
    ],
    ...(rows.length > 0 && { table: { columns, rows: rows.map((row) => row.slice(0, columns.length)) } }),
    notes,
    next: nextSteps(result, levels, options),
    sections: surviveSections(result, language),
  });
}

/** Returns the levels, finest first. Hosts and machines are merged, and the store level is dropped if it adds nothing. */
function levelsOf({ levels, classes = [], stores }: SurviveResult): Level[] {
  const kinds = groupBy([...levels].reverse(), ({ level }) => (isMachineLevel(level) ? 'machine' : level));
  const all = [...kinds.values()].map((alike): Level => {
    const [own] = alike;
    const failures = [{ levels }, ...classes]
      .flatMap((data) => data.levels)
      .filter(({ level }) => alike.some((one) => one.level === level))
      .flatMap((level) => level.failures);
    const name = own.ofPods ? 'Pod' : alike.length > 1 ? 'machine' : levelName(own.level);
    return { name, failures, ...levelSummary({ ...own, failures }) };
  });
  const [finest, ...others] = all;
  // Keep the store level if its harm differs, because the headline names the smallest harmful failure.
  const harmOf = (level?: Level) => `${level?.one?.state} ${level?.one?.example.unavailable.toFixed(3)}`;
  const tellsMore = harmOf(others[0]) !== harmOf(finest);
  const isStore = finest?.name === 'store';
  const survivesMachine = others[0]?.one?.bad === 0;
  return stores === 0 ? [] : isStore && (!tellsMore || survivesMachine) ? others : all;
}

function rowsOf(levels: readonly Level[], { classes = [] }: SurviveResult, language: Language): Cell[][] {
  const format = formatIn(language);
  const row = (template: Template, { name, failures }: Level, worst: WorstFailure | undefined): Cell[][] => {
    if (worst === undefined) return [];
    const { example } = worst;
    const data = classes.find((one) => one.levels.some((level) => level.failures.includes(example)));
    const service = serviceCell(example, language, data?.names);
    const alike = failures.filter(({ domains }) => domains.length === example.domains.length);
    const repair = example.unavailable > 0 || stopsService(example.service) ? example : worstRepair(alike);
    const isNamed = service.status === 'failed' && (worst.bad < worst.count || example.count < worst.count);
    const names = isNamed ? example.domains.map((path) => partName(path)).join(' + ') : '';
    return [[format(template, { level: name }), service, repairCell(repair ?? example, language), names]];
  };
  const singles = levels.flatMap((level) => row(messages.one, level, level.one));
  // Show pairs only for levels that survive one failure: the finest such level, and those that survive two.
  const survived = levels.filter(
    ({ one, name }) => one?.bad === 0 && (name !== 'store' || levels.length === 1),
  );
  const pairs = survived
    .filter(({ two }, at) => at === 0 || two?.bad === 0)
    .flatMap((level) => [
      ...row(messages.two, level, level.two),
      ...row(messages.twoTikv, level, worstOfStores(level)),
    ]);
  const shown =
    singles.length > rowsMost ? [...singles.slice(0, rowsMost - 1), ...singles.slice(-1)] : singles;
  return [...shown, ...pairs].slice(0, rowsMost);
}

/** Returns the worst pair that only takes data offline, if the overall worst pair hides it by stopping PD or TiDB. */
function worstOfStores({ name, failures, two }: Level): WorstFailure | undefined {
  if (two === undefined || two.example.lost > 0 || !stopsService(two.example.service)) return undefined;
  const ofData = failures.filter(({ unavailable, service }) => unavailable > 0 && !stopsService(service));
  return levelSummary({ level: name, count: 0, failures: ofData }).two;
}

/** Returns the failure with the worst repair. A repair that waits has no mark, but ranks as worse than one that ends. */
function worstRepair(failures: readonly FailureResult[]): FailureResult | undefined {
  const rank = (failure: FailureResult) => {
    const { status = failure.heals ? 'not-needed' : 'waits' } = repairCell(failure, 'en');
    return ['not-needed', 'ok', 'waits', 'warning', 'failed'].indexOf(status);
  };
  return failures.reduce((worst, one) => (worst && rank(worst) >= rank(one) ? worst : one), failures[0]);
}

/** Returns the next steps. The commands built here only ask further questions, so they need no trial. */
function nextSteps(
  result: SurviveResult,
  levels: readonly Level[],
  options: SummaryOptions,
): readonly NextStep[] {
  const format = formatIn(options.language);
  const { outcome, safety, next } = result;
  const step = (template: Template, command: string, domain?: string): NextStep[] => {
    const fail = domain === undefined ? [] : ['--fail', [...(safety?.down ?? []), domain].join(',')];
    return [
      {
        title: format(template, { domain: partName(domain ?? '') }),
        commands: [ownCommand(result, options, command, ...fail)],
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
  const blocked = levels[0]?.failures.find(
    ({ domains, healing, breaches }) =>
      domains.length === 1 && healing.outcome === 'blocked' && breaches.some(({ what }) => what === 'repair'),
  );
  if (blocked !== undefined) return step(messages.why, 'why', blocked.domains[0]);
  const largest = levels.at(-1)?.one?.example.domains[0];
  return next.length > 0 || largest === undefined ? next : step(messages.simulate, 'simulate', largest);
}
