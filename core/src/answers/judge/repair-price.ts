/**
 * Names the price of a repair that puts the replicas of a Region closer together. PD takes the best isolation that is left
 * (tikv/pd checker/replica_strategy.go, SelectStoreToAdd), so it leaves a zone that has no store or no room. It moves
 * nothing off full disks until their zone gets another store, because no move may lower the isolation (`rule-fit-filter`).
 */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Overflow } from '../../model/capacity/losses/overflow';
import { roomAfter } from '../../model/capacity/room-after';
import type { FailureDomain } from '../../model/description/failures/levels';
import { serviceAfter } from '../../model/description/failures/service';
import type { Node } from '../../model/description/nodes';
import { levelName, partName } from '../../model/results/names';
import type { Outlook } from '../../model/sizing/work';
import { type Models, mayLoseQuorum } from './after-loss';
import { hitOf, survivingShapeOf } from './copies/hit';
import { mostInOneDomain } from './copies/most-in-domain';
import type { RulePart } from './copies/rule-parts';
import { copiesToBreakQuorum } from './copies/shares';
import { nodesLost } from './damage';
import { repairByLocations } from './healing';
import type { SurvivalModel } from './model';
import { lacksRoom, repairStop } from './repair-problem';

const messages = {
  two: tr(
    'If {lost} stays down, the repair fills the other disks in {place}. PD rebuilds the remaining replicas elsewhere, so some Regions get two replicas in one {level}. Put the replacement in {place}.',
  ),
  more: tr(
    'If {lost} stays down, the repair fills the other disks in {place}. PD rebuilds the remaining replicas elsewhere, so some Regions get more replicas in one {level}. Put the replacement in {place}.',
  ),
  elsewhere: tr(
    'If {lost} stays down, the repair fills the disks in {place}. PD rebuilds the remaining replicas elsewhere, so some Regions get more replicas in one {level}.',
  ),
  twoForLackOfStores: tr(
    'If {lost} fails and does not come back, PD rebuilds its replicas in other {level}s, so Regions get two replicas in one {level}.',
  ),
  moreForLackOfStores: tr(
    'If {lost} fails and does not come back, PD rebuilds its replicas in other {level}s, so Regions get {count} replicas in one {level}.',
  ),
  offline: tr('Such a Region goes offline if the {level} with those replicas fails too.'),
  replace: tr('Put the replacement in {place}.'),
  store: tr('a store'),
  own: tr('its own {level}'),
};

type FailedDomains = readonly FailureDomain[];

export interface PriceOptions {
  /** The month whose data counts, by default today. */
  readonly outlook?: Outlook | undefined;
  /** True to leave out a repair that lacks room, although the part that fits has the same price. */
  readonly mustFinish?: boolean;
}

/** Returns the price for the first of these losses that has one. Each loss lists the domains that fail together. */
export function repairPriceOf(
  models: Models,
  losses: readonly FailedDomains[],
  { outlook, mustFinish }: PriceOptions = {},
): Message | undefined {
  const [main] = models;
  if (repairStop(main.described)) return undefined;
  for (const failed of losses) {
    const { lost } = nodesLost(main, failed);
    if (![...lost].some(({ role }) => role === 'tikv')) continue;
    const room = roomAfter(main, lost, 'tikv', outlook);
    const price =
      lackOfStoresPrice(models, failed) ?? (room?.overflow && overflowPrice(main, failed, room.overflow));
    // Disks that are full already take no replica at all.
    if (price === undefined || (room && room.meanFill <= room.meanFillBefore)) continue;
    if (!(mustFinish && room && lacksRoom(main, lost, room))) return price;
  }
  return undefined;
}

/** Returns the price if the loss leaves a zone or rack too few stores for its replicas. That needs no amount of data. */
function lackOfStoresPrice(models: Models, failed: FailedDomains): Message | undefined {
  const [main] = models;
  const { described, alreadyFailed, levels } = main;
  const [crowding] = models.flatMap((model) => crowdingsAfter(model, failed));
  if (crowding === undefined) return undefined;
  if (serviceAfter(described, [...failed, alreadyFailed], true).pd === 'lost') return undefined;
  const { level: label, count, costsQuorum } = crowding;
  const { lost } = nodesLost(main, failed);
  const machinesFrom = levels.findIndex((one) => one.isMachine || isMachineLevel(one.level));
  const widePaths = levels.slice(0, machinesFrom).flatMap(({ domains }) => domains.map(({ path }) => path));
  const isWholeDomain = failed.some(({ path }) => widePaths.includes(path));
  const level = levelName(label);
  const [place, otherPlace] = new Set(placesOf(lost, label));
  const template = count === 2 ? messages.twoForLackOfStores : messages.moreForLackOfStores;
  return paragraph([
    message(template, { lost: lostName(failed), level, count }),
    ...(costsQuorum ? [message(messages.offline, { level })] : []),
    ...(place && !otherPlace && !isWholeDomain && !described.hasUnnamedZones
      ? [message(messages.replace, { place: placeName(label, place) })]
      : []),
  ]);
}

interface Crowding {
  /** The widest label on which a Region gets more voters in one domain than any Region had, and their number. */
  readonly level: string;
  readonly count: number;
  /** True if only then the loss of one such domain takes a quorum. */
  readonly costsQuorum: boolean;
}

/** Returns a crowding for each rule whose voters PD can rebuild only closer together. */
function crowdingsAfter(model: SurvivalModel, failed: FailedDomains): Crowding[] {
  const { ruleParts, down, leaving, tree, labelsUnknown, placed } = model;
  if (labelsUnknown) return [];
  const own = new Set(failed.flatMap(({ stores }) => stores));
  const away = new Set([...down, ...leaving].filter((store) => !own.has(store)));
  const gone = new Set([...away, ...own]);
  const crowdings = ruleParts.flatMap((part) => {
    if (!part.votes || hasDomainForEachCopy(part, gone)) return [];
    const [before, after] = [mostByLevel(part, away), mostByLevel(part, gone)];
    const index = after.findIndex((count, at) => count > (before[at] ?? count));
    const [level, count = 0, fatal] = [
      part.locations.levels[index],
      after[index],
      copiesToBreakQuorum(placed),
    ];
    // A store without the label may be anywhere.
    if (level === undefined || [...part.members].some((store) => !part.locations.values[store]?.[index]))
      return [];
    const countBefore = before[index] ?? 0;
    const costsQuorum = countBefore < fatal && count >= fatal;
    // Where replicas were together already, one more matters only if it decides the quorum.
    return countBefore === 1 || costsQuorum ? { level, count, costsQuorum } : [];
  });
  if (crowdings.length === 0 || mayLoseQuorum(model, failed)) return [];
  const { outcome } = repairByLocations(model, hitOf(tree, new Set([...down, ...own])));
  return outcome === 'unknown' ? [] : crowdings;
}

/** Returns true if enough of the widest domains keep a store. That is the usual case, and far quicker to see. */
function hasDomainForEachCopy({ tree, placed }: RulePart, without: ReadonlySet<number>): boolean {
  const { failed } = hitOf(tree, without);
  return (
    tree.root.children.filter((domain) => (failed.get(domain) ?? 0) < domain.shape.stores).length >= placed
  );
}

/** Returns the most copies of a rule in one domain of each level above the machines. Empty if they do not all fit. */
function mostByLevel({ tree, spreads, placed, locations }: RulePart, without: ReadonlySet<number>): number[] {
  const { levels } = locations;
  const machineIndex = levels.findIndex(isMachineLevel);
  const shape = survivingShapeOf(tree, tree.root, hitOf(tree, without));
  if (shape.room < placed) return [];
  return levels
    .slice(0, machineIndex < 0 ? undefined : machineIndex)
    .map((_, index) => mostInOneDomain(spreads, shape, placed, 100 ** (levels.length - 1 - index)));
}

/** Returns the price if a zone, rack or machine has stores for its replicas, but too little room. */
function overflowPrice(model: SurvivalModel, failed: FailedDomains, overflow: Overflow): Message {
  const { lost } = nodesLost(model, failed);
  const level = levelName(overflow.level);
  const place = failed.length > 1 || model.described.hasUnnamedZones ? undefined : overflow.name;
  // A replacement belongs where the store was lost, which need not be where the disks fill.
  const lostPlaces = placesOf(lost, overflow.level);
  const isElsewhere =
    place !== undefined &&
    lostPlaces.length > 0 &&
    lostPlaces.every((value) => value.toLowerCase() !== place.toLowerCase());
  return message(isElsewhere ? messages.elsewhere : model.replicas <= 3 ? messages.two : messages.more, {
    lost: lostName(failed),
    place: place === undefined ? message(messages.own, { level }) : placeName(overflow.level, place),
    level,
  });
}

function lostName([only, other]: FailedDomains) {
  if (only === undefined || other) return message(messages.store);
  return partName(only.path, { withLevel: true });
}

function placeName(level: string, value: string): string {
  return partName(`${level}=${value}`, { withLevel: true });
}

function placesOf(nodes: ReadonlySet<Node>, level: string): string[] {
  return [...nodes].flatMap(({ labels }) => labels.flatMap(({ key, value }) => (key === level ? value : [])));
}
