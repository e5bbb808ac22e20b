/** Suggests changes to the wish that make a design possible, for the case that no design meets it. */

import { modelledLatency } from '../../answers/objectives/latency';
import { fewestInSteps } from '../../base/collections/fewest';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Steps } from '../../base/steps';
import { flowText, stringText } from '../../base/text/edit/render';
import { printNumber } from '../../base/units/print';
import { backupSheet } from '../../model/capacity/durations';
import { replicas } from '../new/wishes';
import { exampleZones } from './application-zone';
import { domainsOf } from './arrangements';
import { type Attempt, costMessage, type Found, type Rejection, type Search } from './attempt';
import { paysOff, withCloseReads } from './bill/close-reads';
import { genericCatalogue } from './catalogue';
import type { PlanChanges } from './plan-lines';
import { changed, hasPrices, levelOf, type Wish } from './wish';

const messages = {
  works: tr('With {changes}, a design costs {cost}.'),
  sound: tr('With {changes}, a design without this risk costs {cost}.'),
  qps: tr('at most {qps} QPS on this cluster'),
  budget: tr('a budget of {usd} USD/month'),
  zone: tr('three zones in `sites`'),
  region: tr('three regions in `sites`'),
  p99: tr('a p99 latency of {ms} ms'),
  near: tr('the application and the leaders in one zone (`workload.zone: {zone}`)'),
  rto: tr('an rto of {seconds} s'),
  restore: tr('`objectives.restore: {time}`'),
  stock: tr('{count} machines {machine} available'),
  generic: tr('`catalogue: generic` and no budget'),
  genericAlone: tr('`catalogue: generic`'),
  closeReads: tr('`replicaRead: closest-replicas`'),
  level: tr('`survive: {level}`'),
};

/** A wish with one limit removed. `changes` describes the limit that a design found for this wish would need. */
interface Loosened {
  readonly wish: Wish;
  readonly changes: (found: Found) => readonly Message[];
  /** Returns the plan keys with the new limit, if the design has not yet been checked against that limit. */
  readonly keys?: (found: Found) => PlanChanges;
}

/**
 * Returns the suggestions. Removes the blocking limits one after another, and separately tries surviving the next
 * lower level.
 */
export function* insteadOf(wish: Wish, attempt: Attempt, search: Search): Steps<Message[]> {
  const lower = lowerLevel(wish);
  const found = lower && (yield* search(lower.wish)).found;
  const changes = [
    ...(yield* withNearLeaders(wish, attempt, search)),
    ...(yield* withLowestLatency(wish, attempt, search)),
    ...(yield* withLessTraffic(wish, attempt, search)),
    ...(yield* withSlowerRestore(wish, search)),
    ...(yield* loosen(wish, attempt, search, [], messages.works)),
  ];
  return [
    ...(changes.length > 0 ? changes : yield* withFewerQueries(wish, attempt, search)),
    ...(lower && found ? [sentence(found, [lower])] : []),
  ];
}

/** Returns the suggestions for a design that was found but is not sound. `search` must find only sound designs. */
export function soundInstead(wish: Wish, attempt: Attempt, search: Search): Steps<Message[]> {
  return loosen(wish, attempt, search, [], messages.sound);
}

/** The load is lowered in steps of one twentieth. */
const loadSteps = 20;

/** Suggests the highest QPS that one cluster can carry, if PD or the largest machine is the limit. */
function* withFewerQueries(wish: Wish, { rejected: [first] }: Attempt, search: Search): Steps<Message[]> {
  const qps = wish.plan.workload.qps?.value;
  if (qps === undefined || (first?.cause !== 'load' && first?.cause !== 'machine')) return [];
  const lowered = (steps: number) => {
    const [low, mid = 0, high] = [qps.low, qps.mid, qps.high].map((end) =>
      Math.floor(end * (1 - steps / loadSteps)),
    );
    const text = low === high ? `${mid}` : `{ low: ${low}, mid: ${mid}, high: ${high} }`;
    const changes = () => [message(messages.qps, { qps: printNumber(mid) })];
    return { wish: changed(wish, { 'workload.qps': text }), changes };
  };
  function* isCarried(steps: number): Steps<boolean> {
    return (yield* search({ ...lowered(steps).wish, isTrial: true })).found !== undefined;
  }
  const steps = yield* fewestInSteps(isCarried, loadSteps / 2, loadSteps - 1);
  const less = steps === undefined ? undefined : lowered(steps);
  const found = less && (yield* search(less.wish)).found;
  return less && found ? [sentence(found, [less])] : [];
}

/** Suggests leaders in the application's zone. That saves most round trips, so the plan may keep its p99. */
function* withNearLeaders(wish: Wish, { rejected: [first] }: Attempt, search: Search): Steps<Message[]> {
  const { workload, sites } = wish.plan;
  // `--from` writes no placement rules.
  if (first?.cause !== 'p99' || workload.zone !== undefined || wish.options.from) return [];
  const zone = sites[0]?.zone ?? exampleZones(wish, 1).join();
  const near = changed(wish, { 'workload.zone': stringText(zone) });
  const { found } = yield* search(near);
  return found ? [sentence(found, [{ wish: near, changes: () => [message(messages.near, { zone })] }])] : [];
}

/** Suggests the smallest change of `objectives.p99`. That latency may need many more nodes than the cheapest design has. */
function* withLowestLatency(wish: Wish, { rejected: [first] }: Attempt, search: Search): Steps<Message[]> {
  const ms = Math.ceil(first?.lowestMs ?? Number.POSITIVE_INFINITY);
  if (!Number.isFinite(ms)) return [];
  const slower = changed(wish, { 'objectives.p99': `${ms} ms` });
  const { found } = yield* search(slower);
  return found ? [sentence(found, [{ wish: slower, changes: () => [message(messages.p99, { ms })] }])] : [];
}

/** Suggests close reads if the budget is exceeded: alone if that is enough, otherwise with the budget that they need. */
function* withLessTraffic(wish: Wish, { rejected: [first] }: Attempt, search: Search): Steps<Message[]> {
  const close = first?.cause === 'budget' ? withCloseReads(wish) : undefined;
  if (close === undefined) return [];
  const reads = { wish: close, changes: () => [message(messages.closeReads)] };
  const { found } = yield* search(close);
  if (found !== undefined) return [sentence(found, [reads])];
  const [near, far] = [without(close, 'budget'), without(wish, 'budget')];
  const cheaper = near && (yield* search(near.wish)).found;
  const usual = far && cheaper && (yield* search({ ...far.wish, isTrial: true })).found;
  return near && cheaper && usual && paysOff(usual, cheaper) ? [sentence(cheaper, [reads, near])] : [];
}

/**
 * Suggests the smallest change of `objectives.restore`, as a round time. The cheapest design without the objective is
 * the upper bound.
 */
function* withSlowerRestore(wish: Wish, search: Search): Steps<Message[]> {
  const goalMs = wish.plan.objectives.restore?.value.mid;
  if (goalMs === undefined) return [];
  const within = (time: string | undefined) => changed(wish, { 'objectives.restore': time });
  const free = (yield* search({ ...within(undefined), isTrial: true })).found;
  if (free === undefined) return [];
  const sheet = backupSheet(free.cluster, wish.options.horizon);
  const [least = 0, most = 0] = ['restore_time_least', 'restore_time'].map((name) => sheet.value(name)?.mid);
  const times = roundTimes(Math.max(goalMs / 1000, least), most);
  function* isMet(at: number): Steps<boolean> {
    return (yield* search({ ...within(times[at]), isTrial: true })).found !== undefined;
  }
  const time = times[(yield* fewestInSteps(isMet, 0, times.length - 1)) ?? -1];
  const found = time === undefined ? undefined : (yield* search(within(time))).found;
  return time && found
    ? [sentence(found, [{ wish, changes: () => [message(messages.restore, { time })] }])]
    : [];
}

/**
 * Returns round times in a plan's notation, about a tenth apart: from just above `from` seconds to the first that
 * reaches `to`.
 */
function roundTimes(from: number, to: number): string[] {
  const times: string[] = [];
  for (let minutes = from / 60; times.length === 0 || minutes * 60 < to; ) {
    const step = [360, 60, 30, 10, 5].find((round) => minutes >= 6 * round) ?? 1;
    minutes = (Math.floor(minutes / step) + 1) * step;
    times.push(minutes % 60 === 0 || step >= 30 ? `${minutes / 60} h` : `${minutes} min`);
  }
  return times;
}

function* loosen(
  wish: Wish,
  { found, rejected: [first] }: Attempt,
  search: Search,
  done: readonly (Loosened & Pick<Rejection, 'cause'>)[],
  template: Template,
): Steps<Message[]> {
  if (found !== undefined) {
    const keys = done.flatMap((one) => Object.entries(one.keys?.(found) ?? {}));
    const holds =
      keys.length === 0 || (yield* search(changed(wish, Object.fromEntries(keys)))).found !== undefined;
    return holds ? [sentence(found, done, template)] : [];
  }
  if (first === undefined || done.some(({ cause }) => cause === first.cause)) return [];
  const next = without(wish, first.cause);
  return next === undefined
    ? []
    : yield* loosen(
        next.wish,
        yield* search(next.wish),
        search,
        [...done, { ...next, cause: first.cause }],
        template,
      );
}

function sentence(found: Found, done: readonly Loosened[], template: Template = messages.works): Message {
  return message(template, {
    changes: listOf(done.flatMap(({ changes }) => changes(found))),
    cost: costMessage(found.design.costPerMonth, found.design.costUnit),
  });
}

function without(wish: Wish, cause: Rejection['cause']): Loosened | undefined {
  switch (cause) {
    case 'budget':
      return {
        wish: changed(wish, { 'objectives.budget': undefined }),
        changes: ({ design }) => [message(messages.budget, { usd: Math.ceil(design.costPerMonth - 1e-6) })],
      };
    case 'p99':
      return {
        wish: changed(wish, { 'objectives.p99': undefined }),
        changes: (found) => [message(messages.p99, { ms: p99Ms(found) })],
        keys: (found) => ({ 'objectives.p99': `${p99Ms(found)} ms` }),
      };
    case 'rto':
      return {
        // Without the objective, only one failure would be simulated.
        wish: changed(wish, { 'objectives.rto': '1 h' }),
        changes: ({ simulated }) => [
          message(messages.rto, { seconds: Math.ceil((simulated?.downtimeMs ?? 0) / 1000) }),
        ],
      };
    case 'sites':
      return withThreeSites(wish);
    case 'stock':
      return withoutStock(wish);
    case 'machine':
      if (wish.plan.catalogue.length === 0 && !hasPrices(wish)) return undefined;
      return {
        wish: { ...changed(wish, { 'objectives.budget': undefined }), machines: genericCatalogue() },
        changes: () => [message(wish.plan.objectives.budget ? messages.generic : messages.genericAlone)],
      };
    default:
      return undefined;
  }
}

function p99Ms({ cluster }: Found): number {
  return Math.ceil(modelledLatency(cluster).p99?.mid ?? 0);
}

function withThreeSites(wish: Wish): Loosened {
  const level = levelOf(wish) === 'region' ? 'region' : 'zone';
  const places = domainsOf(wish, level);
  const more = Array.from({ length: replicas - places.length }, (_, at) => {
    const name = `another-${'abc'.charAt(at)}`;
    return { zone: name, region: level === 'region' ? name : places[0]?.region };
  });
  const sites = [...places, ...more].map(({ zone, region }) =>
    region === undefined ? { zone } : { zone, region },
  );
  return { wish: changed(wish, { sites: flowText(sites) }), changes: () => [message(messages[level])] };
}

function withoutStock(wish: Wish): Loosened {
  return {
    wish: { ...wish, machines: wish.machines.map(({ available: _, ...machine }) => machine) },
    changes: ({ design }) =>
      [...groupBy(design.nodes, ({ machine }) => machine)].flatMap(([machine, own]) => {
        const count = sum(own.map((one) => one.machines ?? one.count));
        const available = wish.machines.find(({ name }) => name === machine)?.available ?? count;
        return count > available ? [message(messages.stock, { count, machine })] : [];
      }),
  };
}

function lowerLevel(wish: Wish): Loosened | undefined {
  const wanted = levelOf(wish);
  if (wanted !== 'region' && wanted !== 'zone') return undefined;
  // Zones in other regions would be as far apart as the regions.
  const hasZones = new Set(domainsOf(wish, 'zone').map(({ region }) => region)).size === 1;
  const level =
    wanted === 'region' && hasZones && domainsOf(wish, 'zone').length >= replicas ? 'zone' : 'host';
  return {
    wish: changed(wish, { 'objectives.survive': level }),
    changes: () => [message(messages.level, { level })],
  };
}
