/** Builds the sentences that say what to order. The command line, the lenses and the report share them. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { advisedPdBytes } from '../../base/facts/hardware';
import { type Message, message, tr, trAs, type Wording } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { gib } from '../../base/units/factors';
import { printBytes, printNumber, printShare } from '../../base/units/print';
import { pathOf } from '../../model/capacity/fleet';
import { levelWord, partName } from '../../model/results/names';
import type { Shortage } from '../../model/results/need';
import { type Component, type Resource, resourceNames } from '../../model/results/resource';
import { deadlineName } from '../../model/results/size/dates';
import type { Need, NodeMachine, Use } from '../../model/results/size-result';
import { componentNames, countedName, scopeName } from '../../model/sizing/components';
import { type Families, printDisk } from '../../model/sizing/families';
import { dueReplacement } from './verdict/out-of-service';

/**
 * What one component needs.
 * - `because`: the limit that decides the node count, such as `disk-space`. Null if no computed limit does.
 * - `short`: the shortage of nodes, with its first month. Null if the present nodes are enough.
 * - `short.allUp`: true if the nodes are too few even without a failure.
 * - `larger`: the larger machine that PD needs, or null.
 * - `each`: the hardware of one node.
 * - `add`: the missing nodes by location.
 */
export type Order = Omit<Need, 'sentence' | 'byMonth' | 'costPerMonth' | 'safeCount' | 'basis'> & {
  /** Returns the last day before `raisedFrom` applies, counted from today. That search simulates repairs. */
  readonly raisedAfter?: () => number;
};

const messages = {
  more: tr('Buy {more} more {name} with {machine} each, for a total of {total}.'),
  first: tr('Buy {total} with {machine} each.'),
  nothing: tr('Nothing to buy for {months} months: {nodes} are enough.'),
  nothingToday: tr(
    'Nothing to buy: {nodes} are enough for today’s workload. Give workload.growth to look ahead.',
  ),
  sentence: tr('{order}.'),
  atLimit: tr('No machines to buy. {limited} It uses {use} now.'),
  unknown: tr('Fill in data and qps in the plan file to see how many machines are needed.'),
  count: tr('{mid} {name}'),
  countOfPresent: tr('{mid} of {present} {name}'),
  needs: tr('Needs {nodes}.'),
  lacks: tr('Needs {total}, has {present}.'),
  where: tr('Add {places}.'),
  countInLocation: tr('{count} in {labels}'),
  withLabel: tr('{place} with label {label}'),
  larger: tr(
    'Buy larger machines for PD, with {cores} cores instead of {own}. One leader does all the work.',
  ),
  now: tr('{name} is already limited by {resource}.'),
  later: tr('{name} is limited by {resource} from {when}.'),
  failedNow: tr('After a failure, {name} would already be limited by {resource}.'),
  failedLater: tr('After a failure, {name} would be limited by {resource} from {when}.'),
  repairNow: tr('If a {lost} fails, the other disks have no room to rebuild its data.'),
  repairLater: tr('From {when}, the other disks have no room to rebuild the data of a failed {lost}.'),
  stillEnough: tr('{name} has enough nodes until {when}.'),
  afterwards: trAs('follows “from”', 'then on'),
  restoreNow: tr('A restore takes longer than the plan file allows.'),
  restoreLater: tr('From {when}, a restore takes longer than the plan file allows.'),
  faster: tr('Faster disks would also help.'),
  largerType: tr('A type with a higher limit on its volumes than {type} would also help.'),
  failures: tr('With fewer nodes, the cluster would not survive a failure.'),
  fromFormula: tr('The count comes from a formula in the plan file.'),
  cores: tr('{cores} cores'),
};

/** Returns true if nothing has to be ordered, or undefined if the load is unknown. */
export function isEnough(needs: readonly Order[]): boolean | undefined {
  if (needs.some(({ short, larger }) => short !== null || larger !== null)) return false;
  return withKnownLoad(needs).length > 0 ? true : undefined;
}

/**
 * Returns the count for screens. A lower count reads as advice to remove nodes, so it needs a measured load. Fewer
 * stores may also repair less, which only a saving checks, so only a saving shows them.
 */
export function shownCount({
  component,
  count: { mid },
  present,
  outOfService,
  isEstimated,
}: Pick<Order, 'component' | 'present' | 'outOfService' | 'isEstimated'> & {
  readonly count: { readonly mid: number };
}): number {
  const holdsReplicas = component === 'tikv' || component === 'tiflash';
  return isEstimated || holdsReplicas ? Math.max(mid, present - (outOfService?.count ?? 0)) : mid;
}

/** Returns why the present nodes become too few. `because` explains the count at the horizon, and may differ. */
export function firstReasonOf({ because, short }: Pick<Order, 'because' | 'short'>): Order['because'] {
  return short?.resource ?? because;
}

/** Returns the field `resource` of a delivery that has this cause. */
export function resourceField(cause: Order['because'] | undefined): { readonly resource?: Resource } {
  return cause && cause !== 'failures' ? { resource: cause } : {};
}

/** Returns true if the day to order has come, although the present nodes are still enough. */
export function isOnlyOrderDue({ month, daysToOrder }: Shortage): boolean {
  return month > 0 && daysToOrder <= 0;
}

/**
 * Returns the sentences on when a shortage begins. `worded` gets what follows “from”. “Now” in an order reads as a shortage
 * of today, so a sentence first says until when the nodes are enough.
 */
export function datedShortage(
  component: Component,
  short: Shortage,
  today: string | undefined,
  worded: (when: Message) => Message,
): Message {
  const when = deadlineName(short.daysLeft, today);
  if (!isOnlyOrderDue(short)) return worded(when);
  const enough = message(messages.stillEnough, { name: componentNames[component], when });
  return paragraph([enough, worded(message(messages.afterwards))]);
}

/** Returns true if the data fits with all nodes up, but the copies to rebuild after a failure do not. */
export function lacksRepairRoom(order: Pick<Order, 'component' | 'because' | 'short'>): boolean {
  return firstReasonOf(order) === 'disk-space' && order.short?.allUp === false;
}

/** Returns what is lost in the failure that decides the order: `store`, `machine`, or a level such as `zone`. */
export function decidingLossOf({ short }: Pick<Order, 'component' | 'because' | 'short'>): string {
  return short?.lost ?? 'store';
}

/** Returns the orders whose counts follow from a known load. */
function withKnownLoad<T extends Order>(needs: readonly T[]): T[] {
  return needs.filter(
    ({ because, component }) => because !== null && component !== 'pd' && component !== 'monitoring',
  );
}

/** What the answer of the `size` command needs besides the counts. */
export interface OrderContext {
  /** The use of each resource. The resource closest to its limit comes first. */
  readonly uses: readonly Use[];
  /** For disks of unknown size, messages that say how large they must be. */
  readonly disks: readonly Message[];
  /** The number of months for which the counts hold. Undefined if the plan gives no growth. */
  readonly months: number | undefined;
  /** The byte units to print: binary (GiB) or decimal (GB). */
  readonly families: Families;
  /** Today's date, from which the months are counted. */
  readonly today: string | undefined;
}

/** Returns the answer of `size`: what to order of each component, or that nothing is needed. */
export function orderSentence(
  needs: readonly Omit<Unrendered<Need>, 'safeCount'>[],
  context: OrderContext,
): Message {
  const { uses, disks, months, today } = context;
  const [tightestUse] = uses;
  const replacementSentence = dueReplacement(needs, today)?.sentence;
  const sentences = [
    ...needs.flatMap((need) => orderMessages(need, context)),
    ...[...(replacementSentence ? [replacementSentence] : []), ...disks].map((text) =>
      message(messages.sentence, { order: text }),
    ),
  ];
  if (sentences.length > 0) return paragraph(sentences);
  const loadedNeeds = withKnownLoad(needs);
  if (loadedNeeds.length === 0) return message(messages.unknown);
  // There is nothing to order, but a resource may still exceed its limit within the horizon. If so, `month` is set.
  if (tightestUse !== undefined && tightestUse.month !== null) {
    const { scope, resource, use, month, daysLeft = 0 } = tightestUse;
    const args = {
      name: scopeName(scope),
      resource: message(resourceNames[resource]),
      when: deadlineName(daysLeft, today),
    };
    const limited = message(month === 0 ? messages.now : messages.later, args);
    return message(messages.atLimit, { limited, use: printShare(use) });
  }
  // Name the present nodes. Fewer may do by the middle estimates, but the others are the margin for uncertain growth.
  const nodes = loadedNeeds.map(({ component, present, outOfService }) =>
    message(messages.count, {
      name: countedName(component, present),
      mid: present - (outOfService?.count ?? 0),
    }),
  );
  return message(months === undefined ? messages.nothingToday : messages.nothing, {
    months: months ?? 0,
    nodes: listOf(nodes),
  });
}

function orderMessages(
  need: Omit<Unrendered<Need>, 'safeCount'>,
  { families, today }: OrderContext,
): Message[] {
  const { component, present, count, short, larger, each } = need;
  const upgrade = larger === null ? [] : [message(messages.larger, { cores: larger.cores, own: each.cores })];
  if (short === null || need.costsQuorum) return [...(short ? orderReasons(need, today) : []), ...upgrade];
  const locations = newLocationsText(need);
  // New members do not copy a volume that `pd/small-disk` would report.
  const isTiny = component === 'pd' && each.diskBytes < advisedPdBytes / 2;
  const advisedBytes = families.disk === 'binary' ? (advisedPdBytes / 1e9) * gib : advisedPdBytes;
  const diskBytes = isTiny ? advisedBytes : each.diskBytes;
  return [
    message(present === 0 ? messages.first : messages.more, {
      name: countedName(component, count.mid - present),
      more: count.mid - present,
      total: totalText(need),
      machine: machineText({ ...each, diskBytes }, families),
    }),
    ...orderReasons(need, today),
    ...(locations === '' ? [] : [message(messages.where, { places: locations })]),
    ...upgrade,
  ];
}

/** Returns the sentence on what one component needs. */
export function needSentence(need: Order, today?: string): Message {
  if (need.short === null) return message(messages.needs, { nodes: neededNodesText(need) });
  const lacks = message(messages.lacks, { total: totalText(need), present: need.present });
  return paragraph([lacks, ...orderReasons(need, today)]);
}

/** Names the needed nodes, such as `3 TiKV`, or `3 of 5 TiKV` if some are spare. */
function neededNodesText(order: Order): Message {
  const { component, present } = order;
  const mid = shownCount(order);
  return message(mid < present ? messages.countOfPresent : messages.count, {
    name: countedName(component, Math.max(mid, present)),
    mid,
    present,
  });
}

function totalText({ component, count: { mid } }: Order): Message {
  return message(messages.count, { name: countedName(component, mid), mid });
}

/** Returns sentences on why and from when the nodes are too few. */
export function orderReasons(
  order: Pick<Order, 'component' | 'because' | 'short' | 'limitingType'>,
  today: string | undefined,
): Message[] {
  const [{ component, short, limitingType: type }, because] = [order, firstReasonOf(order)];
  if (because === null) return [message(messages.fromFormula)];
  if (because === 'failures' || short === null) return [message(messages.failures)];
  const args = {
    name: componentNames[component],
    resource: message(resourceNames[because]),
    lost: decidingLossOf(order),
  };
  const [now, later] = lacksRepairRoom(order)
    ? [messages.repairNow, messages.repairLater]
    : because === 'restore'
      ? [messages.restoreNow, messages.restoreLater]
      : short.allUp
        ? [messages.now, messages.later]
        : [messages.failedNow, messages.failedLater];
  const isDiskSpeed = because === 'iops' || because === 'disk-bandwidth';
  return [
    datedShortage(component, short, today, (when) =>
      message(short.month === 0 ? now : later, { ...args, when }),
    ),
    ...(isDiskSpeed ? [type ? message(messages.largerType, { type }) : message(messages.faster)] : []),
  ];
}

/** Describes a machine, such as `16 cores, 64 GiB and 2 TB`. */
export function machineText({ cores, memoryBytes, diskBytes }: NodeMachine, families: Families): Message {
  const parts = [
    message(messages.cores, { cores: printNumber(cores) }),
    printBytes(memoryBytes, families.memory),
    ...(diskBytes > 0 ? [printDisk(diskBytes, families)] : []),
  ];
  return listOf(parts);
}

/** The maximum number of locations to list. If there are more, they are summed up by their coarsest label. */
const maxLocations = 5;

/**
 * Returns the locations of the new nodes, such as `1 in zone z1 and 2 in zone z2`. Empty if labels are missing or there are too
 * many locations.
 */
export function newLocationsText({ add }: Order): Wording {
  const byLabels = groupBy(add, ({ labels }) =>
    pathOf(
      Object.entries(labels)
        .map(([key, value]) => [levelWord(key), value] as const)
        .slice(0, add.length > maxLocations ? 1 : undefined),
    ),
  );
  if (byLabels.has('') || byLabels.size === 0 || byLabels.size > maxLocations) return '';
  const locations = [...byLabels].map(([labels, newNodes]) =>
    message(messages.countInLocation, {
      labels: locationName(labels),
      count: sum(newNodes.map(({ count }) => count)),
    }),
  );
  return listOf(locations);
}

/** Names a location. A label of a storage tier is no place, so it is written as a label: `zone z1 with disk=ssd`. */
function locationName(path: string): Wording {
  const [, place, label] = /^(.+)\/((?:disk|engine|tier|storage)\w*=[^/]+)$/.exec(path) ?? [];
  return place && label
    ? message(messages.withLabel, { place: partName(place, { withLevel: true }), label })
    : partName(path, { withLevel: true });
}

/** Returns true if TiKV is short of disk space. */
export function isOrderForSpace({ component, short, because }: Order): boolean {
  return component === 'tikv' && short !== null && because === 'disk-space';
}
