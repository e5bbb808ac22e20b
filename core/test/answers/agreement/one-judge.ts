/** Asks `check`, `size`, `survive`, `simulate` and `why` about one cluster, and lists where their JSON disagrees. */

import { strict as assert } from 'node:assert';
import { levelOfPath } from '#core/answers/conditions/placement';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { analyse } from '#core/check/analyse';
import { checkedFilesOf } from '#core/check/check';
import { simulate, simulateScenario } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import { why } from '#core/commands/why';
import type { AnswerOutcome, OutcomeStatus } from '#core/model/results/outcome';
import type { FailureResult, SimulateResult, SurviveResult } from '#core/model/results/results';
import { diskFill } from '#core/model/results/simulation/disk-fill';
import type { SizeResult } from '#core/model/results/size-result';
import { isWorse } from '#core/model/results/verdict';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../lazy-size/command';
import type { Bare } from './bare';
import type { Realistic } from './realistic';

const options = { language: 'en' } as const;

/** The conditions that a loss decides. */
const lossConditions = ['quorums', 'pd', 'tidb', 'tiproxy', 'tiflash', 'load', 'repair'];

/** The rules that say from counts alone that one loss takes a quorum, with the condition that `survive` must find broken. */
const quorumRules = {
  'replicas/too-few-domains': 'quorums',
  'pd/zone-majority': 'pd',
  'pd/machine-majority': 'pd',
};

/** Two samples of the Regions fill a disk this differently. */
const fillTolerance = 0.06;

function resultOf<T>(answer: Result<T>): T {
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  return answer.result;
}

function statusOf({ conditions }: AnswerOutcome, what: string): OutcomeStatus {
  return conditions.find((condition) => condition.what === what)?.status ?? 'ok';
}

const isBroken = (status: OutcomeStatus) => status === 'warning' || status === 'failed';

/** Returns a line for each contradiction. */
export function contradictions(
  files: readonly InputFile[],
  drawn: Pick<Realistic, 'pick'> &
    Partial<Pick<Realistic, 'objective' | 'placement'> & Pick<Bare, 'platform' | 'volume'>>,
  { withIdleEvent = true } = {},
): string[] {
  const survived = resultOf(survive(files, { ...options, all: true }));
  const sized = resultOf(size(files, { ...options, horizon: 0 }));
  const findings = checkedFilesOf(analyse(files, options), new Map()).flatMap((file) => file.findings);
  const codes = findings.flatMap(({ severity, code }) =>
    severity === 'error' || severity === 'warning' ? code : [],
  );
  // Without an objective `size` and `check` judge the loss of a machine, and `survive` that of a zone too.
  const judged = singleFailures(survived, drawn.objective === 'zone' ? undefined : /(?:zone|dc|rack)$/);
  // No verdict covers the loss of the only zone.
  const isOneZone = singleFailures(survived, /(?<!zone|dc)$/).length === 1;
  const asked = drawn.objective === 'host' || isOneZone ? judged : singleFailures(survived, undefined);
  const failure = asked[drawn.pick % asked.length];
  assert.ok(failure !== undefined);
  const fail = failure.domains.join();
  // The table has one row for each class of data.
  const allRows = [survived, ...(survived.classes ?? [])].flatMap((answer) =>
    singleFailures(answer, undefined),
  );
  const rows = allRows.filter(({ domains }) => domains.join() === fail);
  const simulated = resultOf(simulate(files, { ...options, fail, seed: 1 }));
  const explained = resultOf(why(files, { ...options, fail }));
  const found = lossConditions.flatMap((what) => {
    const [ofSurvive, ofSize, ofSimulate, ofWhy] = [survived, sized, simulated, explained].map(
      ({ outcome }) => statusOf(outcome, what),
    );
    assert.ok(ofSurvive && ofSize && ofSimulate && ofWhy);
    const said = `${what}: survive ${ofSurvive}, size ${ofSize}; for ${fail} simulate ${ofSimulate}, why ${ofWhy}`;
    // A row has only what its loss does. TiKV's reserve of 5 GiB fills the smallest volume before any loss.
    const isFilled = what === 'load' && drawn.platform === 'kubernetes' && drawn.volume === '1Gi';
    const ofTable = rows
      .flatMap(({ breaches }) => breaches.filter((breach) => breach.what === what))
      .reduce<OutcomeStatus>(
        (worst, { status }) => (isWorse(status, worst) ? status : worst),
        isFilled ? 'unknown' : 'ok',
      );
    // `--fail` asks for the room to repair a zone. Without an objective, the table only shows that it is lacking.
    const isUnasked = what === 'repair' && !judged.includes(failure) && ofTable === 'ok';
    if (isUnasked && ofSimulate === 'warning') {
      const required = resultOf(survive(files, { ...options, require: levelOfPath(fail), shown: 'row' }));
      return ofWhy === ofSimulate && statusOf(required.outcome, what) === ofSimulate ? [] : [said];
    }
    if (ofTable !== ofSimulate)
      return [`${what}: for ${fail} the table has ${ofTable}, simulate ${ofSimulate}`];
    const agree =
      (drawn.objective === undefined ? !isWorse(ofSize, ofSurvive) : ofSize === ofSurvive) &&
      ofSimulate === ofWhy &&
      !isWorse(ofSimulate, judged.includes(failure) ? ofSize : ofSurvive);
    return agree ? [] : [said];
  });
  const isShort = sized.needs.some(({ short }) => short !== null);
  const broken = lossConditions.filter((what) => isBroken(statusOf(sized.outcome, what)));
  const isTroubled = isShort || broken.length > 0;
  // A shortage that rests on the assumed size of a policy's tables is only a note.
  const hasNote =
    survived.classes && findings.some(({ code }) => /too-few-nodes|no-room-after-loss/.test(code));
  // Without a plan, a single TiDB and a trial are notes too, and nothing says that TiFlash must survive.
  const isOnlyAdvice =
    files.length === 1 &&
    (findings.some(({ code }) => code === 'tidb/one-place' || code === 'replicas/trial-cluster') ||
      (!isShort && broken.join() === 'tiflash'));
  if (isTroubled && codes.length === 0 && !hasNote && !isOnlyAdvice)
    found.push(`check is silent, and size says: ${sized.outcome.headline}`);
  if (codes.includes('resources/no-room-after-loss') && statusOf(sized.outcome, 'repair') === 'ok')
    found.push('check finds no room for a repair, and size does');
  const breached = allRows.flatMap(({ breaches }) => breaches.map(({ what }) => what));
  for (const [code, what] of Object.entries(quorumRules))
    if (codes.includes(code) && !breached.includes(what))
      found.push(`check reports ${code}, and survive finds no loss that breaks ${what}`);
  if (sized.outcome.status === 'ok' && drawn.objective !== undefined && survived.outcome.status !== 'ok')
    found.push(`size gives a tick, and survive says: ${survived.outcome.headline}`);
  for (const { domains, unavailable, breaches } of allRows)
    if (unavailable > 0 && !breaches.some(({ what }) => what === 'quorums'))
      found.push(`${domains}: an outage without a breach`);
  for (const { reason = '' } of [survived, sized, simulated, explained].flatMap(
    ({ outcome }) => outcome.conditions,
  ))
    if (reason.includes('  ')) found.push(`a word is missing in: ${reason}`);
  return [
    ...found,
    ...marksAgainstFigures(simulated, fail, drawn.placement === 'learner'),
    ...figures(failure, simulated, sized, rows.length === 1),
    ...(withIdleEvent ? changedByIdleEvent(files, drawn.pick, fail, simulated) : []),
  ];
}

/** The law of scenarios: an event that changes nothing changes no mark. */
function changedByIdleEvent(
  files: readonly InputFile[],
  pick: number,
  fail: string,
  plain: SimulateResult,
): string[] {
  const idle = (at: string) => `{ at: ${at}, do: set, config: { leader-schedule-limit: 4 } }`;
  const played = (events: readonly string[]) => {
    const scenario = {
      path: 'a.scenario.yaml',
      text: `topology: ${files[0]?.path}\nevents:\n${events.map((event) => `  - ${event}\n`).join('')}`,
    };
    return resultOf(simulateScenario([...files, scenario], { ...options, scenario: scenario.path, seed: 1 }));
  };
  const failure = `{ at: 1 s, fail: "${fail}" }`;
  const heal = `{ at: 10 min, heal: "${fail}" }`;
  const variant = pick % 3;
  const [without, withIdle] = [
    variant === 2 ? played([failure, heal]) : plain,
    played(variant === 0 ? [idle('0 s'), failure] : [failure, idle('2 s'), ...(variant === 2 ? [heal] : [])]),
  ].map(({ outcome }) => lossConditions.map((what) => `${what} ${statusOf(outcome, what)}`).join(', '));
  return without === withIdle ? [] : [`${fail}: an idle event turns "${without}" into "${withIdle}"`];
}

/** Returns the single failures of the levels whose names do not match `leftOut`. */
function singleFailures(
  { levels }: Pick<SurviveResult, 'levels'>,
  leftOut: RegExp | undefined,
): FailureResult[] {
  return levels
    .filter(({ level }) => !leftOut?.test(level))
    .flatMap(({ failures }) => failures.filter(({ domains }) => domains.length === 1));
}

/** The mark of a repair is that of the shared judge, so it is held against what the simulation itself did. */
function marksAgainstFigures(
  { outcome, repair, lowSpaceRatio = 1, stores, failed }: SimulateResult,
  fail: string,
  isRestless: boolean,
): string[] {
  const status = statusOf(outcome, 'repair');
  // A setting that stops all repair is a warning at any fill.
  const isOff = outcome.conditions.some(({ reason }) => reason?.includes('stops all repair'));
  const isBlocked = repair?.blockedBy.some(({ reason, regions }) => reason === 'low-space' && regions > 9);
  const fills = stores
    .filter(({ role, address }) => role === 'tikv' && !failed.includes(address))
    .map((store) => diskFill(store, 'after'));
  // Balancing can later relieve a disk that the repair has filled.
  const isRoomy =
    Math.max(...fills) < lowSpaceRatio - fillTolerance &&
    repair?.blockedBy.length === 0 &&
    !stores.some(({ fullAtMs }) => typeof fullAtMs === 'number');
  // PD does not rebuild a Region that has no quorum, so such a simulation plays only a part of the repair.
  if (statusOf(outcome, 'quorums') !== 'ok') return [];
  if (status === 'ok' && isBlocked) return [`${fail}: simulate runs out of room below a tick`];
  // Where no store fails, the mark is about one that was leaving before, and the simulation moves no copy.
  const isPlayed = stores.some(({ address }) => failed.includes(address));
  // Beside a learner, PD's checker and its balancing undo each other's moves. The judge takes the fuller of both states.
  return status === 'warning' && !isRestless && isPlayed && isRoomy && !isOff
    ? [`${fail}: simulate warns of a repair that ends at ${Math.max(...fills)}`]
    : [];
}

function figures(
  failure: FailureResult,
  simulated: SimulateResult,
  sized: SizeResult,
  isAllData: boolean,
): string[] {
  const found: string[] = [];
  const compare = (what: string, one: number | undefined, other: number | undefined, tolerance: number) => {
    if (one !== undefined && other !== undefined && Math.abs(one - other) > tolerance)
      found.push(`${what}: ${one} and ${other}`);
  };
  const fail = failure.domains.join();
  compare(
    `${fail}: offline in survive and simulate`,
    isAllData ? failure.unavailable : undefined,
    simulated.unavailable.at(-1)?.share,
    1e-3 + (failure.spread ?? 0),
  );
  if (isAllData && failure.unavailable === 0 && failure.healing.tiflash === undefined)
    compare(
      `${fail}: Regions left short in survive and simulate`,
      failure.healing.lacking,
      simulated.curve.at(-1)?.underReplicated,
      fillTolerance,
    );
  for (const { scope, resource, at } of failure.overloaded.filter((one) => one.resource === 'cpu')) {
    const peak = simulated.load.find((one) => one.scope === scope && one.resource === resource)?.peak;
    compare(`${fail}: CPU of ${scope} in survive and simulate`, at, peak, 0.01);
  }
  const tikv = simulated.stores.filter(({ role }) => role === 'tikv');
  const fullest = Math.max(...tikv.map((store) => diskFill(store, 'before')));
  const planned = sized.uses.find(
    ({ component, resource }) => component === 'tikv' && resource === 'disk-space',
  )?.use;
  compare('the fullest disk today in size and simulate', planned, fullest, fillTolerance);
  return found;
}
