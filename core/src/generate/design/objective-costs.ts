/** Computes the cost of each objective, by comparing the cheapest design with the cheapest design without that objective. */

import { cents, costIn } from '../../answers/size/bill';
import { sum } from '../../base/collections/sum';
import { formatIn, render, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Steps } from '../../base/steps';
import { printDuration, printShare } from '../../base/units/print';
import type { ObjectiveCost } from '../../model/results/design-result';
import type { Component } from '../../model/results/resource';
import { componentNames } from '../../model/sizing/components';
import type { Found, Search } from './attempt';
import { changed, levelOf, type Wish } from './wish';

const messages = {
  survive: tr('Surviving a {level}: {price}'),
  p99: tr('A p99 of {time}: {price}'),
  rto: tr('Recovery within {time}: {price}'),
  restore: tr('A restore within {time}: {price}'),
  free: tr('no extra cost'),
  traffic: tr('traffic between zones'),
  larger: tr('other machines'),
};

/** Returns one cost for each objective in the plan. An objective is left out if no design is found without it. */
export function* objectiveCosts(wish: Wish, found: Found, search: Search): Steps<ObjectiveCost[]> {
  const costs: ObjectiveCost[] = [];
  const level = levelOf(wish);
  for (const objective of ['survive', 'p99', 'rto', 'restore'] as const) {
    if (wish.plan.objectives[objective] === undefined || (objective === 'survive' && level === 'none'))
      continue;
    // A plan that names no level must survive a host, so the level is lowered instead of removed.
    const rest = objective === 'survive' ? (level === 'host' ? 'none' : 'host') : undefined;
    const other = changed(wish, { [`objectives.${objective}`]: rest });
    // Only a simulation shows whether an rto is met.
    const without = (yield* search({ ...other, isTrial: other.plan.objectives.rto === undefined })).found;
    if (without !== undefined) costs.push(costOf(wish, objective, found.design, without.design));
  }
  return costs;
}

function costOf(
  wish: Wish,
  objective: ObjectiveCost['objective'],
  design: Found['design'],
  without: Found['design'],
): ObjectiveCost {
  const { language } = wish.options;
  const format = formatIn(language);
  const costPerMonth = Math.max(0, cents(design.costPerMonth - without.costPerMonth));
  const share = costPerMonth === 0 ? 0 : costPerMonth / without.costPerMonth;
  const nodes = [...new Set(design.nodes.map(({ component }) => component))].flatMap((component) => {
    const countIn = ({ nodes }: Found['design']) =>
      sum(nodes.map((one) => (one.component === component ? one.count : 0)));
    const count = countIn(design) - countIn(without);
    return count === 0 || costPerMonth === 0 ? [] : [{ component, count }];
  });
  const machinesOf = ({ nodes: own }: Found['design'], component: Component) =>
    own.flatMap((one) => (one.component === component ? one.machine : [])).join();
  // Counts of different machines cannot be subtracted.
  const isAlike = (component: Component) => machinesOf(design, component) === machinesOf(without, component);
  const parts = [
    ...nodes.flatMap(({ component, count }) =>
      count > 0 && isAlike(component) ? `+${count} ${componentNames[component]}` : [],
    ),
    ...(design.nodes.every(({ component }) => isAlike(component)) ? [] : [format(messages.larger)]),
    ...(costIn(design, 'traffic') > costIn(without, 'traffic') + 0.5 ? [format(messages.traffic)] : []),
    `+${render(printShare(Math.max(0.01, share), 'rough'), wish.options.language)}`,
  ];
  const text = format(messages[objective], {
    level: levelOf(wish),
    time:
      objective === 'survive' ? '' : printDuration(wish.plan.objectives[objective]?.value.mid ?? 0, 'exact'),
    price: costPerMonth === 0 ? format(messages.free) : parts.join(punctuation(language).clause),
  });
  return { objective, nodes, costPerMonth, share, text };
}
