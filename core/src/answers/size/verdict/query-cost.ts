/**
 * Names the CPU time that is assumed for one query. If a count of nodes depends on it, the nodes are counted again for
 * cheaper queries, so that the user learns what the guess is worth before buying.
 */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import {
  type CostPerQuery,
  type QueryClass,
  type QueryRole,
  queryRoles,
} from '../../../base/facts/query-costs';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { printNumber } from '../../../base/units/print';
import type { Description } from '../../../model/description/describe';
import type { QueryCost } from '../../../model/results/size/query-cost';
import { componentNames } from '../../../model/sizing/components';
import { type Demand, demandOf } from '../../../model/sizing/demand';
import { lazyInterval } from '../../../model/sizing/intervals';
import { isCpuEstimated, queryClassOf, withCostPerQuery } from '../../../model/sizing/measured/query-class';
import { withGuessedSessions } from '../../../model/sizing/memory/guessed-work';
import { adviceToMeasure } from '../../conditions/guesses';
import { countersOf, type NodeCounter } from '../count-nodes';
import { assumedHeadroomOf } from '../holds/holds';
import type { Order } from '../order';

const classTexts: Readonly<Record<QueryClass, Template>> = {
  unknown: tr('assumed {times}'),
  heavy: tr('about {times}, without cached prepared statements'),
  typical: tr('about {times}, with cached prepared statements'),
  simple: tr('about {times}, as in sysbench'),
  counted: tr('about {times}, as in benchmarks'),
};

const messages = {
  time: tr('{ms} ms on {name}'),
  brief: tr('a query takes about {time}'),
  count: tr('{count} {name}'),
  ifCached: tr('{time} with cached prepared statements'),
  order: tr('The number of nodes rests on the guess that the CPU time of a query is {times}.'),
  fewer: tr('With cached prepared statements, {nodes} of today’s size would be enough.'),
  same: tr('Cached prepared statements would not lower the count.'),
};

/** Returns the assumed cost of a query. It is undefined if no figure rests on it. */
export function queryCostOf(described: Description): Unrendered<QueryCost> | undefined {
  const { subject } = described.demand;
  const roles = queryRoles.filter((role) => isCpuEstimated(subject, role));
  const [first] = roles;
  if (first === undefined || subject.profile === 'textbook') return undefined;
  // Without the QPS, the cost only matters for the limit that the answer gives in place of a count.
  const { workload, shapes, isTikvAlone } = subject;
  const hasLimit = !workload.knowsData && shapes.tikv.count > 0 && (shapes.tidb.count > 0 || isTikvAlone);
  if (!workload.knowsQueries && !hasLimit) return undefined;
  const { demand } = workload.knowsQueries ? described : assumedHeadroomOf(described).equipped;
  const ms = roles.flatMap((role) => {
    const micros = demand.sheet.value(`${role}_cost`);
    return micros ? [[role, lazyInterval((end) => micros[end] / 1000)] as const] : [];
  });
  if (ms.length === 0) return undefined;
  const name = queryClassOf(subject, first);
  const times = listOf(ms.map(([role]) => queryTimeOn(demand, role)));
  const cheaper = cachedDemandOf(described);
  return {
    class: name,
    ms: Object.fromEntries(ms),
    text: message(classTexts[name], { times }),
    brief: message(messages.brief, { time: queryTimeOn(demand, first) }),
    ...(cheaper && { ifCached: message(messages.ifCached, { time: queryTimeOn(cheaper, 'tidb') }) }),
  };
}

/** Returns the demand with cached prepared statements. It is undefined unless they would lower TiDB's estimated CPU. */
export const cachedDemandOf = remembered(({ demand: { subject } }: Description): Demand | undefined => {
  const name = queryClassOf(subject, 'tidb');
  const mayCache = isCpuEstimated(subject, 'tidb') && (name === 'unknown' || name === 'heavy');
  return mayCache && subject.workload.knowsQueries
    ? demandOf(withCostPerQuery(subject, 'typical'))
    : undefined;
});

/** Prints the middle CPU time of one query in milliseconds, without the unit. */
export function printQueryMs({ sheet }: Demand, role: QueryRole): string {
  return printNumber(Number(((sheet.value(`${role}_cost`)?.mid ?? 0) / 1000).toPrecision(2)));
}

/** Returns that time in words, such as `1.3 ms on TiDB`. */
export function queryTimeOn(demand: Demand, role: QueryRole): Message {
  return message(messages.time, { ms: printQueryMs(demand, role), name: componentNames[role] });
}

/** Says that an order depends on the guessed cost of a query. */
export interface QueryDoubt {
  /** Names the guess, and what cheaper queries would change. */
  readonly guess: Message;
  /** The role whose CPU `advice` says to measure. */
  readonly role: QueryRole;
  readonly advice: Message;
}

/** Returns the assumed cost of a query, with its doubt if it has one. */
export function withQueryDoubt(
  cost: Unrendered<QueryCost>,
  doubt: QueryDoubt | undefined,
): Unrendered<QueryCost> {
  return doubt ? { ...cost, doubt: paragraph([doubt.guess, doubt.advice]) } : cost;
}

/** Returns a doubt if one of the `orders` depends on the assumed `cost` of a query in `month`. */
export function queryDoubtOf(
  described: Description,
  orders: readonly Order[],
  month: number,
  cost = queryCostOf(described),
): QueryDoubt | undefined {
  if (cost === undefined || cost.class === 'simple' || cost.class === 'counted') return undefined;
  const { demand } = described;
  const counters = new Map<CostPerQuery, readonly NodeCounter[]>();
  const countersWith = (costPerQuery: CostPerQuery) =>
    cached(counters, costPerQuery, () => {
      const other = demandOf(withCostPerQuery(demand.subject, costPerQuery));
      // Prepared statements save CPU, but nearly triple the memory of a connection.
      const works =
        costPerQuery === 'typical'
          ? other.works.map((work) => withGuessedSessions(work, other))
          : other.works;
      return countersOf(described, { ...other, works });
    });
  const countWith = (costPerQuery: CostPerQuery, role: QueryRole) =>
    countersWith(costPerQuery)
      .find(({ component }) => component === role)
      ?.count({ month, end: 'mid' }) ?? 0;
  const guessed = queryRoles.flatMap((role) => {
    const order = orders.find(({ component }) => component === role);
    const isForCpu = cost.ms[role] && order?.short && order.because === 'cpu';
    return isForCpu && countWith('simple', role) < order.count.mid ? { role, ordered: order.count.mid } : [];
  });
  const [first] = guessed;
  if (first === undefined) return undefined;
  const times = listOf(guessed.map(({ role }) => queryTimeOn(demand, role)));
  const sentences = [message(messages.order, { times })];
  if (cost.class !== 'typical') {
    const counts = guessed.map((one) => ({ ...one, count: countWith('typical', one.role) }));
    const nodes = listOf(
      counts.map(({ role, count }) => message(messages.count, { count, name: componentNames[role] })),
    );
    const isFewer = counts.some(({ count, ordered }) => count < ordered);
    sentences.push(isFewer ? message(messages.fewer, { nodes }) : message(messages.same));
  }
  return { guess: paragraph(sentences), role: first.role, advice: adviceToMeasure(described, first.role) };
}
