/** Says what it costs to keep all leaders in one place: the load on its TiKV, and the losses that are no longer survived. */

import { breachesBeforeRepair, isOutage } from '../../answers/conditions/breaches';
import { busyLinkCheck } from '../../answers/conditions/busy-link';
import { judgingLevels, modelsToJudge } from '../../answers/judge/losses';
import { trialSize } from '../../answers/size/quick-size';
import { type Message, message, tr } from '../../base/messages/message';
import { toEnd } from '../../base/steps';
import { printBandwidth, printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { Network } from '../../model/network/network';
import { nodesAt } from '../../model/network/sites';
import { componentNames } from '../../model/sizing/components';
import { isBusyLink, linkTrafficOf } from '../../model/sizing/link-traffic';

const messages = {
  one: tr('The one TiKV in {place} then serves all reads.'),
  several: tr('The {count} TiKV in {place} then serve all reads.'),
  oneBusy: tr('The one TiKV in {place} then serves all reads, at about {use} of its CPU.'),
  severalBusy: tr('The {count} TiKV in {place} then serve all reads, at about {use} of their CPU.'),
  there: tr('The TiKV in {place} then serve all reads.'),
  needs: tr('The cluster then needs {needed} {component} instead of {before}.'),
  link: tr('The link between {one} and {other} then needs {needed}.'),
  lost: tr('It then no longer survives the loss of any one {level:term}.'),
};

/** Returns the sentence on the stores that lead in a network. `use` is the busiest one's share of its CPU. */
export function leadingStoresMessage(
  { facts, sites, leaders }: Network,
  place: string,
  use?: number,
): Message {
  const count = leaders
    .flatMap(({ site }) => nodesAt(facts.nodes, sites, site))
    .filter(({ role, isDown }) => role === 'tikv' && !isDown).length;
  const [one, several] =
    use === undefined ? [messages.one, messages.several] : [messages.oneBusy, messages.severalBusy];
  const template = count === 0 ? messages.there : count === 1 ? one : several;
  return message(template, { count, place, use: printShare(use ?? 0, 'rough') });
}

/** Returns the levels, such as `region`, on which `before` survives each loss and `after` does not. */
export function lostLevels(before: Description, after: Description): string[] {
  const failing = failingLevels(after);
  const failingBefore = failing.length > 0 ? failingLevels(before) : [];
  return failing.filter((level) => !failingBefore.includes(level));
}

function failingLevels(described: Description): string[] {
  const models = modelsToJudge(described, 'sample');
  const levels = models ? toEnd(judgingLevels(models, models[0].levels)) : [];
  return levels.flatMap(({ level, losses }) =>
    losses.some(({ after }) => breachesBeforeRepair(described, after).some(isOutage)) ? level.level : [],
  );
}

/** Returns the price of the edit that has turned `before` into `after`, in whole sentences, the worst first. */
export function leaderPriceOf(before: Description, after: Description, place: string): Message[] {
  const sizeOf = (described: Description) => trialSize(described, { language: 'en', horizon: 0 });
  const { knowsQueries, knowsData } = after.demand.subject.workload;
  const size = knowsQueries || knowsData ? sizeOf(after) : undefined;
  const short = size?.needs.filter(({ count, present }) => count.mid > present) ?? [];
  const needsBefore = short.length > 0 ? sizeOf(before).needs : [];
  const needs = short.flatMap(({ component, count, present }) => {
    const earlier = Math.max(
      present,
      needsBefore.find((need) => need.component === component)?.count.mid ?? 0,
    );
    const args = { component: componentNames[component], needed: count.mid, before: earlier };
    return count.mid > earlier ? message(messages.needs, args) : [];
  });
  const cpu = size?.uses.find(({ component, resource }) => component === 'tikv' && resource === 'cpu');
  return [
    ...lostLevels(before, after)
      .slice(-1)
      .map((level) => message(messages.lost, { level })),
    leadingStoresMessage(after.network, place, cpu?.use),
    ...needs,
    ...newlyBusyLinks(before, after),
  ];
}

function newlyBusyLinks(before: Description, after: Description): Message[] {
  if (busyLinkCheck(after.demand)?.trouble === undefined) return [];
  const wasBusy = linkTrafficOf(before.demand).map(isBusyLink);
  return linkTrafficOf(after.demand)
    .filter((traffic, index) => isBusyLink(traffic) && !wasBusy[index])
    .map(({ link: { between }, neededBandwidth = 0 }) =>
      message(messages.link, { one: between[0], other: between[1], needed: printBandwidth(neededBandwidth) }),
    );
}
