/** Collects what a decision on an option needs besides its figures: its workload, what it buys, and what it assumes. */

import { isMeasured } from '../../answers/size/needs';
import { balanceOf } from '../../answers/size/prices/balance';
import { priceFacts } from '../../answers/size/prices/bill';
import { unpricedMachineCount } from '../../answers/size/prices/machines';
import { workloadText } from '../../answers/size/workload-text';
import { groupBy } from '../../base/collections/maps';
import { type Message, message, render, tr, type Wording, withoutRepeats } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import { toEnd } from '../../base/steps';
import { printDuration } from '../../base/units/print';
import { describeCluster } from '../../model/description/describe';
import type { Network } from '../../model/network/network';
import { levelWord } from '../../model/results/names';
import { addedCost } from '../../model/results/proposal/added-cost';
import type { BalanceLine, BriefPoint, OptionBrief } from '../../model/results/proposal/option-brief';
import { assumedFacts } from '../../model/results/verdict';
import { assumptionTexts } from '../../model/sizing/assumptions';
import type { Subject } from '../../model/sizing/subject';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import type { ProspectOptions } from '../what-if/prospects';
import type { Comparison } from './compare';
import { optionProspects } from './option';

const messages = {
  benchmarks: tr(
    'The highest QPS is estimated from benchmarks. Your own queries may take several times the CPU.',
  ),
  oldPrice: tr('The new hardware is priced like today’s, so its real cost may differ.'),
  statedTrip: tr('A round trip between two {level}s takes {time}.'),
  assumedTrip: tr('A round trip between two {level}s is assumed to take {time}.'),
};

/** Returns the brief of the option at `index`, or undefined if its files cannot be used. Today has the index 0. */
export function briefOf(
  { result, today, versions, limits }: Comparison,
  index: number,
  options: ProspectOptions,
): OptionBrief | undefined {
  const { language } = options;
  const version = versions[index - 1];
  const opened = version?.opened ?? today;
  if (!opened.ok) return undefined;
  const own = sideOf(opened.result, options);
  const base = version && today.ok ? sideOf(today.result, options) : undefined;
  const { described, prospects } = own;
  const { subject } = described.demand;
  const { warnings = [], distantSites } = result.options[index] ?? {};
  const isCpuMeasured = (['tidb', 'tikv'] as const).every((role) =>
    isMeasured(described.demand, role, 'cpu'),
  );
  const unpriced = prospects.costPerMonth === null ? 0 : unpricedMachineCount(subject);
  const balance = rendered<readonly BalanceLine[]>(
    base ? balanceOf(base, own, addedCost(base.prospects, prospects, 'whole')) : [],
    language,
  );
  const hasOldPrice =
    base &&
    prospects.costPerMonth !== null &&
    hardwareDiffers(base.described.demand.subject, subject) &&
    keepsPrice(balance);
  const points = (id: string, ...texts: readonly (Wording | false | undefined)[]): BriefPoint[] =>
    texts.flatMap((text) => (text ? { id, text: render(text, language) } : []));
  return {
    workload: render(workloadText(described.demand), language),
    balance,
    caveats: [
      ...points(
        'caveat',
        ...(version?.caveats ?? []).map(({ template, args }) => message(template.short ?? template, args)),
      ),
      ...points('old-price', hasOldPrice && message(messages.oldPrice)),
      ...points('unread', ...warnings),
      // The notes of the edits are left out. They are about addresses, files and settings, for the one who makes the change.
      ...points('limit', ...withoutRepeats(limits[index - 1] ?? [])),
    ],
    assumptions: [
      ...points('survival', ...assumedFacts(prospects.survival)),
      ...points('capacity', ...assumedFacts(prospects.size.outcome)),
      ...points('benchmarks', prospects.mostQps !== null && !isCpuMeasured && message(messages.benchmarks)),
      ...points('round-trip', ...(prospects.writeMs || distantSites ? roundTrips(described.network) : [])),
      ...points('prices', priceFacts(described).priceSource),
      ...points('unpriced', unpriced > 0 && message(assumptionTexts.unpriced, { count: unpriced })),
    ],
  };
}

function sideOf(opened: OpenedCluster, options: ProspectOptions) {
  const prospects = toEnd(optionProspects(opened, options));
  return { described: describeCluster(opened.cluster, opened.plan), needs: prospects.size.needs, prospects };
}

function hardwareDiffers(before: Subject, after: Subject): boolean {
  return (['tikv', 'tidb', 'pd', 'tiflash'] as const).some((role) =>
    (['cpuCores', 'memoryBytes', 'diskBytes'] as const).some((key) => {
      const [old, wanted] = [before.shapes[role][key], after.shapes[role][key]];
      return old && wanted && old !== wanted;
    }),
  );
}

/** Returns true if machines change for free, or if one is bought at the price of another kind that is given up. */
function keepsPrice(lines: readonly BalanceLine[]): boolean {
  const machines = lines.flatMap(({ kind, item, count, costPerMonth }) =>
    count ? { kind, item, price: (costPerMonth ?? 0) / count } : [],
  );
  return machines.some(({ kind, item, price }) =>
    kind === 'change'
      ? price === 0
      : price > 0 && machines.some((other) => other.item !== item && Math.abs(price + other.price) < 1),
  );
}

/** Names the distances that the latency rests on. */
function roundTrips({ links }: Network): Message[] {
  const byFigure = groupBy(links.all(), (link) => [link.level, link.isAssumed, link.roundTripMs.mid].join());
  return [...byFigure.values()].map(([{ level, isAssumed, roundTripMs }]) =>
    message(isAssumed ? messages.assumedTrip : messages.statedTrip, {
      level: levelWord(level),
      time: printDuration(roundTripMs.mid),
    }),
  );
}
