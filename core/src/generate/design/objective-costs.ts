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
import type { FoundDesign, Search } from './attempt';
import { survivedLevelOf, type Wish, withPlanChanges } from './wish';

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
export function* objectiveCosts(wish: Wish, found: FoundDesign, search: Search): Steps<ObjectiveCost[]> {
  const costs: ObjectiveCost[] = [];
  const level = survivedLevelOf(wish);
  for (const objective of ['survive', 'p99', 'rto', 'restore'] as const) {
    if (wish.plan.objectives[objective] === undefined || (objective === 'survive' && level === 'none'))
      continue;
    // The objective `survive` is lowered to `host`, or from `host` to `none`. Removing it would not do, because a
    // design must survive the loss of a host by default. The other objectives are removed.
    const relaxedValue = objective === 'survive' ? (level === 'host' ? 'none' : 'host') : undefined;
    const relaxedWish = withPlanChanges(wish, { [`objectives.${objective}`]: relaxedValue });
    // Search as a trial, which skips the simulation, unless an `rto` (recovery time objective) remains. Only a
    // simulation can check that objective.
    const baseline = (yield* search({
      ...relaxedWish,
      isTrial: relaxedWish.plan.objectives.rto === undefined,
    })).found;
    if (baseline !== undefined) costs.push(costOf(wish, objective, found.design, baseline.design));
  }
  return costs;
}

/**
 * Returns how much more `design` costs than `baseline`, the design without the objective, and what the extra money
 * buys.
 */
function costOf(
  wish: Wish,
  objective: ObjectiveCost['objective'],
  design: FoundDesign['design'],
  baseline: FoundDesign['design'],
): ObjectiveCost {
  const { language } = wish.options;
  const format = formatIn(language);
  const costPerMonth = Math.max(0, cents(design.costPerMonth - baseline.costPerMonth));
  const share = costPerMonth === 0 ? 0 : costPerMonth / baseline.costPerMonth;
  const extraNodes = [...new Set(design.nodes.map(({ component }) => component))].flatMap((component) => {
    const countIn = ({ nodes }: FoundDesign['design']) =>
      sum(nodes.map((one) => (one.component === component ? one.count : 0)));
    const count = countIn(design) - countIn(baseline);
    return count === 0 || costPerMonth === 0 ? [] : [{ component, count }];
  });
  const machinesOf = ({ nodes }: FoundDesign['design'], component: Component) =>
    nodes.flatMap((one) => (one.component === component ? one.machine : [])).join();
  // A difference in the number of nodes is named only if both designs use the same machine for the component.
  const hasSameMachine = (component: Component) =>
    machinesOf(design, component) === machinesOf(baseline, component);
  const additions = [
    ...extraNodes.flatMap(({ component, count }) =>
      count > 0 && hasSameMachine(component) ? `+${count} ${componentNames[component]}` : [],
    ),
    ...(design.nodes.every(({ component }) => hasSameMachine(component)) ? [] : [format(messages.larger)]),
    ...(costIn(design, 'traffic') > costIn(baseline, 'traffic') + 0.5 ? [format(messages.traffic)] : []),
    `+${render(printShare(Math.max(0.01, share), 'rough'), wish.options.language)}`,
  ];
  const text = format(messages[objective], {
    level: survivedLevelOf(wish),
    time:
      objective === 'survive' ? '' : printDuration(wish.plan.objectives[objective]?.value.mid ?? 0, 'exact'),
    price: costPerMonth === 0 ? format(messages.free) : additions.join(punctuation(language).clause),
  });
  return { objective, nodes: extraNodes, costPerMonth, share, text };
}
