/**
 * Ranks the guesses of a design by what each could add to the bill. A guess is an uncertain input, such as the QPS.
 * Its effect is what the cluster needs if the guess turns out at its high end.
 */

import { commandsToMeasure } from '../../../answers/actions/measuring/sample-commands';
import { countersOf } from '../../../answers/size/count-nodes';
import { cents } from '../../../answers/size/prices/bill';
import { sum } from '../../../base/collections/sum';
import { formatIn, type Language, type Message, message, render, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { rendered, type Words } from '../../../base/messages/rendered';
import type { Steps } from '../../../base/steps';
import { type Printed, printNumber } from '../../../base/units/print';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { judgedUsages } from '../../../model/capacity/judge';
import type { Description } from '../../../model/description/describe';
import { isNewCluster } from '../../../model/description/new-cluster';
import type { Design, DesignGuess } from '../../../model/results/design-result';
import { billedMonthInputs } from '../../../model/sizing/billed-month';
import { componentNames } from '../../../model/sizing/components';
import type { Demand } from '../../../model/sizing/demand';
import { type OpenGuess, openGuesses } from './open-guesses';

const messages = {
  nodes: tr('{count} {name} instead of {present}'),
  moreNodes: tr('{count} more {name}'),
  more: tr('you need at least {nodes}'),
  traffic: tr('traffic costs {usd} USD a month more'),
  both: tr('you need at least {nodes}, and traffic costs {usd} USD a month more'),
  none: tr('the design has less to spare'),
  state: tr('{sentence} If you know the real figure, set {key}.'),
  growth: tr('{sentence} To plan for growth, set {key}.'),
  saving: tr('{sentence} Measure it and set {key}, to pay up to {share} less.'),
  trial: tr('{sentence} Measure this figure in a trial with real traffic, and set {key}.'),
  trialSaving: tr('{sentence} Measure it in a trial and set {key}, to pay up to {share} less.'),
  measure: tr('{sentence} Measure the CPU use before you buy, and set {key}.'),
};

/** A guess with its effect. `names` are the formulas or inputs that a measurement would make certain. */
export interface WeighedGuess extends Pick<OpenGuess, 'names'> {
  readonly guess: DesignGuess;
  /** Returns the sentence of the guess with what a measurement saves, which is a printed share of the bill. */
  readonly sentenceWithSaving: (share: Printed) => string;
  /**
   * The monthly value of the spare capacity that the guess uses up at its high end. If utilisation rises from 60 % to
   * 70 % of the limit, this is 10 % of those machines' cost.
   */
  readonly usedSpareCost: number;
}

interface DesignedCluster {
  readonly described: Description;
  readonly design: Pick<Design, 'nodes'>;
}

/**
 * Returns the guesses that have an effect, the most expensive first. Guesses that only use up spare capacity come last,
 * sorted by how much they use.
 */
export function* guessesOf(
  designed: DesignedCluster,
  horizon: number,
  language: Language,
): Steps<WeighedGuess[]> {
  const baseline = needsOf(designed, designed.described.demand, horizon);
  const ranked: WeighedGuess[] = [];
  for (const { key, demand, names, template, args, needsTraffic, hasNoMargin } of openGuesses(
    designed.described,
  )) {
    const atHighEnd = needsOf(designed, demand, horizon);
    const [extraTrafficCost, usedSpareCost] = [
      atHighEnd.traffic - baseline.traffic,
      atHighEnd.usedCapacityCost - baseline.usedCapacityCost,
    ];
    const costPerMonth = cents(Math.max(0, atHighEnd.machineCost - baseline.machineCost) + extraTrafficCost);
    const lacking = atHighEnd.components
      .filter(({ needed, present }) => needed > present)
      .map(({ name, needed, present }) =>
        hasNoMargin
          ? message(messages.moreNodes, { count: needed - present, name })
          : message(messages.nodes, { count: needed, name, present }),
      );
    const effect = effectOf(lacking, extraTrafficCost);
    const sentence = render(message(template, { ...args, effect }), language);
    const format = formatIn(language);
    const needsTrial = needsTraffic && isNewCluster(designed.described);
    const loads = atHighEnd.components.flatMap(({ component, use }, index) => {
      const factor = Number((use / (baseline.components[index]?.use || use || 1)).toPrecision(3));
      return factor > 1 ? { component, factor } : [];
    });
    if (costPerMonth > 0 || usedSpareCost > 1e-9)
      ranked.push({
        guess: {
          key,
          loads,
          costPerMonth,
          ...(hasNoMargin && { hasNoMargin }),
          sentence: format(
            needsTraffic
              ? needsTrial
                ? messages.trial
                : messages.measure
              : names.length > 0
                ? messages.state
                : messages.growth,
            { sentence, key },
          ),
          ...rendered<{ commands?: Words[] }>(commandsToMeasure(demand.subject.plan, key), language),
        },
        sentenceWithSaving: (share) =>
          format(needsTrial ? messages.trialSaving : messages.saving, { sentence, key, share }),
        usedSpareCost,
        names,
      });
    yield;
  }
  return ranked.sort(
    (a, b) => b.guess.costPerMonth - a.guess.costPerMonth || b.usedSpareCost - a.usedSpareCost,
  );
}

/**
 * Returns what a demand needs in `month`:
 * - `machineCost`: the monthly cost of the design's machines, and of any further machines that are needed.
 * - `usedCapacityCost`: the monthly cost of the share of the design's machines that is in use.
 * - `traffic`: the monthly cost of the traffic.
 * - `components`: each component with its needed and present nodes, and its highest use as a share of the limit.
 */
function needsOf({ described, design }: DesignedCluster, demand: Demand, month: number) {
  const outlook = { month, end: 'mid' } as const;
  // Caches fill the memory under any load, so memory use is not a sign of load.
  const usages = judgedUsages(placedFleetOf(described), demand, outlook).filter(
    ({ resource }) => resource !== 'memory',
  );
  const components = countersOf(described, demand).map(({ component, count }) => {
    const nodes = design.nodes.filter((entry) => entry.component === component);
    const sharesOfLimit = usages
      .filter((usage) => usage.component === component)
      .map(({ use, limit }) => use / limit);
    return {
      component,
      name: componentNames[component],
      needed: count(outlook),
      present: sum(nodes.map((entry) => entry.count)),
      cost: sum(nodes.map((entry) => entry.costPerMonth)),
      use: sharesOfLimit.reduce((a, b) => Math.max(a, b), 0),
    };
  });
  return {
    components,
    machineCost: sum(
      components.map(
        ({ needed, present, cost }) => (cost * Math.max(needed, present)) / Math.max(1, present),
      ),
    ),
    usedCapacityCost: sum(components.map(({ use, cost }) => use * cost)),
    traffic: demand.sheet.with(billedMonthInputs(demand, month)).value('traffic_cost')?.mid ?? 0,
  };
}

/** Words the effect. Its counts are by the middle figures, so a design that is likely to last may need more. */
function effectOf(lacking: readonly Message[], extraTrafficCost: number): Message {
  const nodes = listOf(lacking);
  const [ifNodesLack, ifNodesSuffice] =
    extraTrafficCost >= 1 ? [messages.both, messages.traffic] : [messages.more, messages.none];
  return message(lacking.length > 0 ? ifNodesLack : ifNodesSuffice, {
    nodes,
    usd: printNumber(Math.round(extraTrafficCost)),
  });
}
