/**
 * Ranks the guesses (uncertain inputs) of a design by what each could add to the bill, with the search and judge of
 * `size`.
 */

import { cents } from '../../../answers/size/bill';
import { countersOf } from '../../../answers/size/count-nodes';
import { sum } from '../../../base/collections/sum';
import { type Language, type Message, message, render, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Steps } from '../../../base/steps';
import { printNumber } from '../../../base/units/print';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { judgedUsages } from '../../../model/capacity/judge';
import type { Description } from '../../../model/description/describe';
import type { Design, Guess } from '../../../model/results/design-result';
import { billedMonthInputs } from '../../../model/sizing/billed-month';
import { componentNames } from '../../../model/sizing/components';
import type { Demand } from '../../../model/sizing/demand';
import { type OpenGuess, openGuesses } from './open-guesses';

const messages = {
  nodes: tr('{count} {name}'),
  more: tr('it takes {nodes}'),
  traffic: tr('traffic costs {usd} USD a month more'),
  both: tr('it takes {nodes}, and traffic costs {usd} USD a month more'),
  none: tr('it takes no more nodes'),
};

export interface WeighedGuess extends Pick<OpenGuess, 'names'> {
  readonly guess: Guess;
  /** The cost of the extra share of the machines that the high end of the guess would use. */
  readonly room: number;
}

interface Judged {
  readonly cluster: Description;
  readonly design: Pick<Design, 'nodes'>;
}

/**
 * Returns the guesses that have an effect, sorted by what they add to the bill. Guesses that fit in the design's
 * spare capacity follow, sorted by how much of it they use.
 */
export function* guessesOf(judged: Judged, horizon: number, language: Language): Steps<WeighedGuess[]> {
  const before = needsOf(judged, judged.cluster.demand, horizon);
  const ranked: WeighedGuess[] = [];
  for (const { key, demand, names, template, args } of openGuesses(judged.cluster.demand)) {
    const after = needsOf(judged, demand, horizon);
    const [traffic, room] = [after.traffic - before.traffic, after.busy - before.busy];
    const costPerMonth = cents(Math.max(0, after.machines - before.machines) + traffic);
    const effect = effectOf(after.lacking, traffic);
    const sentence = render(message(template, { ...args, key, effect }), language);
    if (costPerMonth > 0 || room > 1e-9) ranked.push({ guess: { key, costPerMonth, sentence }, room, names });
    yield;
  }
  return ranked.sort((a, b) => b.guess.costPerMonth - a.guess.costPerMonth || b.room - a.room);
}

/** Returns what a demand needs at the horizon, at the prices of the design. */
function needsOf({ cluster, design }: Judged, demand: Demand, month: number) {
  const outlook = { month, end: 'mid' } as const;
  // Caches fill the memory under any load, so memory use is not a sign of load.
  const usages = judgedUsages(placedFleetOf(cluster), demand, outlook).filter(
    ({ resource }) => resource !== 'memory',
  );
  const components = countersOf(cluster, demand).map(({ component, count }) => {
    const nodes = design.nodes.filter((one) => one.component === component);
    const uses = usages.filter((one) => one.component === component).map(({ use, limit }) => use / limit);
    return {
      name: componentNames[component],
      needed: count(outlook),
      present: sum(nodes.map((one) => one.count)),
      cost: sum(nodes.map((one) => one.costPerMonth)),
      use: uses.reduce((a, b) => Math.max(a, b), 0),
    };
  });
  return {
    machines: sum(
      components.map(
        ({ needed, present, cost }) => (cost * Math.max(needed, present)) / Math.max(1, present),
      ),
    ),
    busy: sum(components.map(({ use, cost }) => use * cost)),
    traffic: demand.sheet.with(billedMonthInputs(demand, month)).value('traffic_cost')?.mid ?? 0,
    lacking: components
      .filter(({ needed, present }) => needed > present)
      .map(({ name, needed }) => message(messages.nodes, { count: needed, name })),
  };
}

function effectOf(lacking: readonly Message[], traffic: number): Message {
  const nodes = listOf(lacking);
  const [withNodes, without] =
    traffic >= 1 ? [messages.both, messages.traffic] : [messages.more, messages.none];
  return message(lacking.length > 0 ? withNodes : without, { nodes, usd: printNumber(Math.round(traffic)) });
}
