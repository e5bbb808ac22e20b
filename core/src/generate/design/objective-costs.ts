/** Computes the cost of each objective, by comparing two cheapest designs: one with the objective and one without it. */

import { cents, costIn } from '../../answers/size/prices/bill';
import { sum } from '../../base/collections/sum';
import { formatIn, render, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Steps } from '../../base/steps';
import { printDuration, printShare } from '../../base/units/print';
import type { ObjectiveCost } from '../../model/results/design-result';
import type { Component } from '../../model/results/resource';
import { componentNames } from '../../model/sizing/components';
import type { DesignSearch, FoundDesign } from './attempt';
import { survivedLevelOf, type Wish, withPlanChanges } from './wish';

const messages = {
  survive: tr('Surviving a {level}: {price}'),
  p99: tr('A p99 of {time}: {price}'),
  rto: tr('Recovery within {time}: {price}'),
  restore: tr('A restore within {time}: {price}'),
  free: tr('no extra cost'),
  traffic: tr('traffic between zones'),
  otherMachines: tr('other machines'),
};

/** Returns the cost of each objective in the plan. Skips an objective if the search finds no design to compare with. */
export function* objectiveCosts(
  wish: Wish,
  found: FoundDesign,
  search: DesignSearch,
): Steps<ObjectiveCost[]> {
  const costs: ObjectiveCost[] = [];
  const level = survivedLevelOf(wish);
  for (const objective of ['survive', 'p99', 'rto', 'restore'] as const) {
    if (wish.plan.objectives[objective] === undefined || (objective === 'survive' && level === 'none'))
      continue;
    // Relax the objective by removing it. `survive` would then default to `host`, so it is lowered instead: `host`
    // becomes `none`, and any other level becomes `host`.
    const relaxedValue = objective === 'survive' ? (level === 'host' ? 'none' : 'host') : undefined;
    const relaxedWish = withPlanChanges(wish, { [`objectives.${objective}`]: relaxedValue });
    // A trial search skips the simulation. If the plan still has a recovery time objective (`rto`), the simulation is
    // needed to check it.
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
      sum(nodes.map((group) => (group.component === component ? group.count : 0)));
    const count = countIn(design) - countIn(baseline);
    return count === 0 || costPerMonth === 0 ? [] : [{ component, count }];
  });
  const machinesOf = ({ nodes }: FoundDesign['design'], component: Component) =>
    nodes.flatMap((group) => (group.component === component ? group.machine : [])).join();
  // A difference in the number of nodes is named only if both designs use the same machine for the component.
  const hasSameMachine = (component: Component) =>
    machinesOf(design, component) === machinesOf(baseline, component);
  const additions = [
    ...extraNodes.flatMap(({ component, count }) =>
      count > 0 && hasSameMachine(component) ? `+${count} ${componentNames[component]}` : [],
    ),
    ...(design.nodes.every(({ component }) => hasSameMachine(component))
      ? []
      : [format(messages.otherMachines)]),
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
