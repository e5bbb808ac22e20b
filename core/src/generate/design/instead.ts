/**
 * When no design meets a wish, suggests changes to the wish that make a design possible. A `DesignAttempt` is the result of
 * a search. Its first rejection, the `blocker`, names the limit that made the search fail.
 */

import { modelledLatency } from '../../answers/objectives/latency';
import { fewestInSteps } from '../../base/collections/fewest';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { type Steps, toEnd } from '../../base/steps';
import { flowText, stringText } from '../../base/text/edit/render';
import { printNumber } from '../../base/units/print';
import { backupSheet } from '../../model/capacity/durations';
import { defaultCopies } from '../new/wishes';
import { exampleZones } from './application-zone';
import { domainsOf } from './arrangements';
import {
  costMessage,
  type DesignAttempt,
  type DesignSearch,
  type FoundDesign,
  type Rejection,
} from './attempt';
import { closeReadsPayOff, withCloseReads } from './bill/close-reads';
import { genericCatalogue } from './catalogue';
import type { PlanChanges } from './plan-lines';
import { hasPrices, survivedLevelOf, type Wish, withPlanChanges } from './wish';
import { simulatingWorst } from './worst-failure';

const messages = {
  designCost: tr('With {changes}, a design costs {cost}.'),
  sound: tr('With {changes}, a design without this risk costs {cost}.'),
  possible: tr('With {changes}, a design is possible.'),
  soundPossible: tr('With {changes}, a design without this risk is possible.'),
  qps: tr('at most {qps} QPS on this cluster'),
  budget: tr('a higher budget (`objectives.budget: {usd} USD/month`)'),
  zone: tr('three zones in `sites`'),
  region: tr('three regions in `sites`'),
  p99: tr('a p99 goal of {ms} ms'),
  near: tr('the application and the leaders in one zone (`workload.zone: {zone}`)'),
  rto: tr('an rto of {seconds} s'),
  restore: tr('`objectives.restore: {time}`'),
  stock: tr('{count} machines of the type “{machine}” (`available: {count}`)'),
  generic: tr('`catalogue: generic` and no budget'),
  genericAlone: tr('`catalogue: generic`'),
  closeReads: tr('`replicaRead: closest-replicas`'),
  level: tr('`survive: {level}`'),
};

/** A wish with one limit removed or relaxed. */
interface Loosened {
  readonly wish: Wish;
  /** Describes the new limit for the user, given the design that was found. Example: "a budget of 9000 USD/month". */
  readonly changes: (found: FoundDesign) => readonly Message[];
  /**
   * Returns the plan keys that set the new limit. It is present only if a second search must confirm that a design
   * meets that limit.
   */
  readonly keys?: (found: FoundDesign) => PlanChanges;
}

/**
 * Returns the suggestions for a wish that no design meets. It tries to relax the limits that blocked the search, and
 * lowers the QPS only if that gives no suggestion. It also tries a design that survives only a smaller failure, such
 * as a host instead of a zone.
 */
export function* suggestWishChanges(
  wish: Wish,
  attempt: DesignAttempt,
  search: DesignSearch,
): Steps<Message[]> {
  const atLowerLevel = withSmallerFailure(wish);
  const found = atLowerLevel && (yield* search(atLowerLevel.wish)).found;
  const loosened = yield* loosen(wish, attempt, search, [], messages.designCost);
  const suggestions = [
    ...(yield* suggestNearLeaders(wish, attempt, search)),
    ...(yield* suggestLowestLatency(wish, attempt, search, loosened.length > 0)),
    ...(yield* suggestCloseReads(wish, attempt, search)),
    ...(yield* suggestSlowerRestore(wish, search)),
    ...loosened,
  ];
  return [
    ...(suggestions.length > 0 ? suggestions : yield* suggestFewerQueries(wish, attempt, search)),
    ...(atLowerLevel && found ? [suggestionFor(found, [atLowerLevel])] : []),
  ];
}

/**
 * Returns the suggestions for a design that was found but is not sound: it is unlikely to last, or its machines are
 * unfit. `search` must find only sound designs.
 */
export function suggestChangesForSoundDesign(
  wish: Wish,
  attempt: DesignAttempt,
  search: DesignSearch,
): Steps<Message[]> {
  return loosen(wish, attempt, search, [], messages.sound);
}

/** The load is lowered in steps of one twentieth. */
const loadSteps = 20;

/** Suggests the highest QPS that one cluster can carry, if PD or the largest machine is the limit. */
function* suggestFewerQueries(
  wish: Wish,
  { rejected: [blocker] }: DesignAttempt,
  search: DesignSearch,
): Steps<Message[]> {
  const qps = wish.plan.workload.qps?.value;
  if (qps === undefined || (blocker?.cause !== 'load' && blocker?.cause !== 'machine')) return [];
  const lowered = (steps: number) => {
    const [low, mid = 0, high] = [qps.low, qps.mid, qps.high].map((end) =>
      Math.floor(end * (1 - steps / loadSteps)),
    );
    const text = low === high ? `${mid}` : `{ low: ${low}, mid: ${mid}, high: ${high} }`;
    const changes = () => [message(messages.qps, { qps: printNumber(mid) })];
    return { wish: withPlanChanges(wish, { 'workload.qps': text }), changes };
  };
  function* isCarried(steps: number): Steps<boolean> {
    // A search with `isTrial` is faster, because it examines no failure.
    return (yield* search({ ...lowered(steps).wish, isTrial: true })).found !== undefined;
  }
  const steps = yield* fewestInSteps(isCarried, loadSteps / 2, loadSteps - 1);
  const withLowerQps = steps === undefined ? undefined : lowered(steps);
  const found = withLowerQps && (yield* search(withLowerQps.wish)).found;
  return withLowerQps && found ? [suggestionFor(found, [withLowerQps])] : [];
}

/** Suggests keeping the leaders in the application's zone. That saves most round trips, so the plan's p99 may be met. */
function* suggestNearLeaders(
  wish: Wish,
  { rejected: [blocker] }: DesignAttempt,
  search: DesignSearch,
): Steps<Message[]> {
  const { workload, sites } = wish.plan;
  // `--from` writes no placement rules, so it cannot move the leaders.
  if (blocker?.cause !== 'p99' || workload.zone !== undefined || wish.options.from) return [];
  const zone = sites[0]?.zone ?? exampleZones(wish, 1).join();
  const nearLeadersWish = withPlanChanges(wish, { 'workload.zone': stringText(zone) });
  const { found } = yield* search(nearLeadersWish);
  return found
    ? [suggestionFor(found, [{ wish: nearLeadersWish, changes: () => [message(messages.near, { zone })] }])]
    : [];
}

/**
 * Suggests the lowest `objectives.p99` that the search reached by adding nodes. That latency may need many more nodes
 * than the cheapest design has. If that design is offered too (`hasCheapest`), the latency must be 5 % below its own.
 */
function* suggestLowestLatency(
  wish: Wish,
  { rejected: [blocker] }: DesignAttempt,
  search: DesignSearch,
  hasCheapest: boolean,
): Steps<Message[]> {
  const ms = Math.ceil(blocker?.lowestMs ?? Number.POSITIVE_INFINITY);
  if (!Number.isFinite(ms)) return [];
  const unlimited = { ...withPlanChanges(wish, { 'objectives.p99': undefined }), isTrial: true };
  const cheapest = hasCheapest ? (yield* search(unlimited)).found : undefined;
  if (cheapest && ms > 0.95 * p99Ms(cheapest)) return [];
  const slower = withPlanChanges(wish, { 'objectives.p99': `${ms} ms` });
  const { found } = yield* search(slower);
  return found
    ? [suggestionFor(found, [{ wish: slower, changes: () => [message(messages.p99, { ms })] }])]
    : [];
}

/**
 * Suggests close reads (reads from the replica in TiDB's own zone) if the budget is exceeded. If close reads alone do
 * not meet the budget, it suggests them together with a higher budget, provided that they pay off.
 */
function* suggestCloseReads(
  wish: Wish,
  { rejected: [blocker] }: DesignAttempt,
  search: DesignSearch,
): Steps<Message[]> {
  const closeReadsWish = blocker?.cause === 'budget' ? withCloseReads(wish) : undefined;
  if (closeReadsWish === undefined) return [];
  const closeReadsChange = { wish: closeReadsWish, changes: () => [message(messages.closeReads)] };
  const { found } = yield* search(closeReadsWish);
  if (found !== undefined) return [suggestionFor(found, [closeReadsChange])];
  const [closeWithoutBudget, originalWithoutBudget] = [
    withoutLimit(closeReadsWish, 'budget'),
    withoutLimit(wish, 'budget'),
  ];
  const closeDesign = closeWithoutBudget && (yield* search(closeWithoutBudget.wish)).found;
  const originalDesign =
    originalWithoutBudget &&
    closeDesign &&
    (yield* search({ ...originalWithoutBudget.wish, isTrial: true })).found;
  return closeWithoutBudget && closeDesign && originalDesign && closeReadsPayOff(originalDesign, closeDesign)
    ? [suggestionFor(closeDesign, [closeReadsChange, closeWithoutBudget])]
    : [];
}

/**
 * Suggests the shortest `objectives.restore` that a design meets, as a round number. The upper bound is the restore
 * time of the design that is found without this objective.
 */
function* suggestSlowerRestore(wish: Wish, search: DesignSearch): Steps<Message[]> {
  const goalMs = wish.plan.objectives.restore?.value.mid;
  if (goalMs === undefined) return [];
  const withRestoreTime = (time: string | undefined) => withPlanChanges(wish, { 'objectives.restore': time });
  const unconstrained = (yield* search({ ...withRestoreTime(undefined), isTrial: true })).found;
  if (unconstrained === undefined) return [];
  const sheet = backupSheet(unconstrained.described, wish.options.horizon);
  const [minSeconds = 0, maxSeconds = 0] = ['restore_time_least', 'restore_time'].map(
    (name) => sheet.value(name)?.mid,
  );
  const times = roundTimes(Math.max(goalMs / 1000, minSeconds), maxSeconds);
  function* isMet(index: number): Steps<boolean> {
    return (yield* search({ ...withRestoreTime(times[index]), isTrial: true })).found !== undefined;
  }
  const time = times[(yield* fewestInSteps(isMet, 0, times.length - 1)) ?? -1];
  const found = time === undefined ? undefined : (yield* search(withRestoreTime(time))).found;
  return time && found
    ? [suggestionFor(found, [{ wish, changes: () => [message(messages.restore, { time })] }])]
    : [];
}

/**
 * Returns ascending round durations as a plan writes them, such as `35 min` or `4 h`, about 10 % apart. The first is
 * just above `fromSeconds`, and the last is the first that reaches `toSeconds`.
 */
function roundTimes(fromSeconds: number, toSeconds: number): string[] {
  const times: string[] = [];
  for (let minutes = fromSeconds / 60; times.length === 0 || minutes * 60 < toSeconds; ) {
    const step = [360, 60, 30, 10, 5].find((round) => minutes >= 6 * round) ?? 1;
    minutes = (Math.floor(minutes / step) + 1) * step;
    times.push(minutes % 60 === 0 || step >= 30 ? `${minutes / 60} h` : `${minutes} min`);
  }
  return times;
}

/**
 * Removes the limit that blocked an attempt and searches again, until a design is found. Returns a suggestion that
 * names all removed limits, or none if a limit cannot be removed.
 */
function* loosen(
  wish: Wish,
  { found, rejected: [blocker] }: DesignAttempt,
  search: DesignSearch,
  loosenings: readonly (Loosened & Pick<Rejection, 'cause'>)[],
  template: Template,
): Steps<Message[]> {
  if (found !== undefined) {
    const keys = loosenings.flatMap((loosening) => Object.entries(loosening.keys?.(found) ?? {}));
    const meetsNewLimits =
      keys.length === 0 ||
      (yield* search(withPlanChanges(wish, Object.fromEntries(keys)))).found !== undefined;
    return meetsNewLimits ? [suggestionFor(found, loosenings, template)] : [];
  }
  if (blocker === undefined || loosenings.some(({ cause }) => cause === blocker.cause)) return [];
  const next = withoutLimit(wish, blocker.cause);
  return next === undefined
    ? []
    : yield* loosen(
        next.wish,
        yield* search(next.wish),
        search,
        [...loosenings, { ...next, cause: blocker.cause }],
        template,
      );
}

function suggestionFor(
  found: FoundDesign,
  loosenings: readonly Loosened[],
  template: Template = messages.designCost,
): Message {
  // A relative cost means nothing without another to compare it with.
  const unpriced = template === messages.sound ? messages.soundPossible : messages.possible;
  return message(found.design.costUnit === 'USD' ? template : unpriced, {
    changes: listOf(loosenings.flatMap(({ changes }) => changes(found))),
    cost: costMessage(found.design.costPerMonth, found.design.costUnit),
  });
}

/** Returns the wish without the limit that caused a rejection, or undefined if that limit cannot be removed. */
function withoutLimit(wish: Wish, cause: Rejection['cause']): Loosened | undefined {
  switch (cause) {
    case 'budget':
      return {
        wish: withPlanChanges(wish, { 'objectives.budget': undefined }),
        changes: ({ design }) => [message(messages.budget, { usd: Math.ceil(design.costPerMonth - 1e-6) })],
      };
    case 'p99':
      return {
        wish: withPlanChanges(wish, { 'objectives.p99': undefined }),
        changes: (found) => [message(messages.p99, { ms: p99Ms(found) })],
        keys: (found) => ({ 'objectives.p99': `${p99Ms(found)} ms` }),
      };
    case 'rto': {
      // The objective is relaxed and not removed, because without it the slowest recovery would not be simulated.
      const relaxed = withPlanChanges(wish, { 'objectives.rto': '1 h' });
      const secondsOf = ({ described }: FoundDesign) =>
        Math.ceil((toEnd(simulatingWorst(described, relaxed)).simulated?.downtimeMs ?? 0) / 1000);
      return { wish: relaxed, changes: (found) => [message(messages.rto, { seconds: secondsOf(found) })] };
    }
    case 'sites':
      return withThreeSites(wish);
    case 'stock':
      return withUnlimitedStock(wish);
    case 'machine':
      if (wish.plan.catalogue.length === 0 && !hasPrices(wish)) return undefined;
      return {
        wish: { ...withPlanChanges(wish, { 'objectives.budget': undefined }), machines: genericCatalogue() },
        changes: () => [message(wish.plan.objectives.budget ? messages.generic : messages.genericAlone)],
      };
    default:
      return undefined;
  }
}

function p99Ms({ described }: FoundDesign): number {
  return Math.ceil(modelledLatency(described).p99?.mid ?? 0);
}

/** Returns the wish with invented zones or regions added to `sites`, so that there are three. */
function withThreeSites(wish: Wish): Loosened {
  const level = survivedLevelOf(wish) === 'region' ? 'region' : 'zone';
  const domains = domainsOf(wish, level);
  const addedDomains = Array.from({ length: defaultCopies - domains.length }, (_, index) => {
    const name = `another-${'abc'.charAt(index)}`;
    return { zone: name, region: level === 'region' ? name : domains[0]?.region };
  });
  const sites = [...domains, ...addedDomains].map(({ zone, region }) =>
    region === undefined ? { zone } : { zone, region },
  );
  return {
    wish: withPlanChanges(wish, { sites: flowText(sites) }),
    changes: () => [message(messages[level])],
  };
}

/** Returns the wish with no limit on how many machines of each type are available. */
function withUnlimitedStock(wish: Wish): Loosened {
  return {
    wish: { ...wish, machines: wish.machines.map(({ available: _, ...machine }) => machine) },
    changes: ({ design }) =>
      [...groupBy(design.nodes, ({ machine }) => machine)].flatMap(([machine, nodesOnMachine]) => {
        const count = sum(nodesOnMachine.map((group) => group.machines ?? group.count));
        const available = wish.machines.find(({ name }) => name === machine)?.available ?? count;
        return count > available ? [message(messages.stock, { count, machine })] : [];
      }),
  };
}

/**
 * Returns the wish with a smaller failure to survive: a zone or a host instead of a region, or a host instead of a
 * zone. Returns undefined for any other level.
 */
function withSmallerFailure(wish: Wish): Loosened | undefined {
  const wanted = survivedLevelOf(wish);
  if (wanted !== 'region' && wanted !== 'zone') return undefined;
  // Fall back from a region to a zone only if there are three zones in one region. Zones in different regions are as
  // far apart as those regions, so surviving such a zone is no easier.
  const areZonesInOneRegion = new Set(domainsOf(wish, 'zone').map(({ region }) => region)).size === 1;
  const level =
    wanted === 'region' && areZonesInOneRegion && domainsOf(wish, 'zone').length >= defaultCopies
      ? 'zone'
      : 'host';
  return {
    wish: withPlanChanges(wish, { 'objectives.survive': level }),
    changes: () => [message(messages.level, { level })],
  };
}
