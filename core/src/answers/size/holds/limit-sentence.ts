/** Says in one sentence what limits the data of a cluster. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Message, type MessageArguments, message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { printHardwareBytes } from '../../../base/units/print';
import { isAssumedDomain } from '../../../model/capacity/assumed-domains';
import { fleetInService } from '../../../model/capacity/in-service';
import type { Disks } from '../../../model/capacity/limit/tikv-disks';
import { repairableData } from '../../../model/capacity/losses/repair-way';
import type { Description } from '../../../model/description/describe';
import type { Room } from '../../../model/disks/limit';
import { levelName, partLevel, partName } from '../../../model/results/names';
import { namesOf } from './arithmetic';

const messages = {
  resource: tr('{name}’s {resource} sets the limit, before TiKV’s disks are full.'),
  whole: tr(
    'Each store already holds all the data, so PD has nowhere to rebuild a lost store. No room is kept for a repair.',
  ),
  even: tr('All disks fill evenly up to their limit, and no room is kept for a repair.'),
  noQuorum: tr(
    'With fewer than three replicas, PD cannot rebuild a lost store, so no room is kept for that.',
  ),
  others: tr('If one {lost} is lost, the other {count} TiKV must have room to rebuild its replicas.'),
  own: tr(
    'If one {lost} is lost, its replicas are rebuilt within its {level}, which then has only {count} TiKV left.',
  ),
  machine: tr(
    'If one store is lost, its replicas are rebuilt on the same machine, which then has only {count} TiKV left.',
  ),
  domains: tr('The limit is set by {names}, where each replica has the least disk space.'),
  domainsAfter: tr(
    'The limit is set by {names}, where the loss of one {lost} leaves only {count} TiKV to hold the replicas.',
  ),
  unused: tr(
    'If one {lost} is lost, the small disks fill first, and a large disk cannot take a second replica of a Region.',
  ),
  disks: tr('The limit is set by the disks of {size}, which PD fills first.'),
  disksAfter: tr(
    'The limit is set by the disks of {size}, which PD fills first when it rebuilds a lost {lost}.',
  ),
  stores: tr('The limit is set by {names}, where the disks fill first.'),
  storesAfter: tr('The limit is set by {names}, where the disks fill first when a lost {lost} is rebuilt.'),
};

const countOf = (disks: readonly Disks[]) => sum(disks.map(({ count }) => count));

/** Returns the sentence. It names the resource, the zone or the kind of store that sets the limit, if one of them does. */
export function limitSentence(described: Description, room: Room): Message {
  const { found, allUp, serving, fullest } = room;
  const { failure } = found.usage;
  if (fullest.length === 0) return message(messages.resource, namesOf(found.limit));
  const isAllUp = failure === undefined;
  const args = { lost: lostLevel(described, room), count: countOf(fullest) };
  if (found.leavesRoomUnused) return message(messages.unused, args);
  if (fullest.length === serving.length) {
    if (!isAllUp) return message(messages.others, args);
    if (repairableData(fleetInService(described).rules) === 'none') return message(messages.noQuorum);
    return message(countOf(allUp) <= described.demand.subject.copies ? messages.whole : messages.even);
  }
  // The group of the machine that has lost a store is the only one with a single machine and a missing process.
  const hasLostStore = ({ group }: Disks) =>
    group.count === 1 && group.processes.length < (group.machines[0]?.length ?? 0);
  if (!isAllUp && fullest.every(hasLostStore)) return message(messages.machine, args);
  const domains = limitingDomains(room);
  if (domains !== undefined) {
    const { level, names, areAll } = domains;
    const named = names.map((name) => partName(`${level}=${name}`, { withLevel: true }));
    const template = isAllUp ? messages.domains : areAll ? messages.own : messages.domainsAfter;
    return message(template, { ...args, level, names: abbreviatedList(named, 3) });
  }
  const [size, otherSize] = new Set(fullest.map(({ bytes }) => bytes));
  if (size !== undefined && otherSize === undefined && serving.some(({ bytes }) => bytes > size))
    return message(isAllUp ? messages.disks : messages.disksAfter, {
      ...args,
      size: printHardwareBytes(size),
    });
  const machines = fullest.flatMap(({ group }) =>
    (group.merged ?? [group]).flatMap((one) => one.machines.flatMap((nodes) => nodes[0]?.machineName ?? [])),
  );
  const names = abbreviatedList([...new Set(machines)], 3);
  return message(isAllUp ? messages.stores : messages.storesAfter, { ...args, names });
}

/** Returns true if a sentence of `limitSentence` names the disks that lack room for a repair first. */
export function namesDisks({ template }: Message): boolean {
  return [messages.disksAfter, messages.storesAfter].includes(template);
}

/** Returns the domains whose repair sets the limit, if a sentence of `limitSentence` names some. */
export function repairingPart({ template, args }: Message): MessageArguments[string] | undefined {
  return template === messages.domainsAfter ? args.names : undefined;
}

/** Returns the domains, the machines or the size of the disks that fill first with all nodes up, if a sentence of `limitSentence` names them. */
export function fullestPart({ template, args }: Message): MessageArguments[string] | undefined {
  return [messages.domains, messages.stores, messages.disks].includes(template)
    ? (args.names ?? args.size)
    : undefined;
}

/** Returns the level of the failure that sets the limit. */
export function lostLevel({ demand: { subject } }: Description, { found, allUp, serving }: Room): string {
  const lostCount = countOf(allUp) - countOf(serving);
  const stated = subject.plan?.objectives.survive?.value ?? 'machine';
  return lostCount === 1 ? 'store' : levelName(partLevel(found.usage.failure ?? '') ?? stated);
}

/**
 * Returns the widest domains whose disks are all at their limit, while no other disk is. Only one of several equal
 * failures is judged, so domains with the same disks and the same data are named too.
 */
function limitingDomains({ allUp, serving, fullest }: Room) {
  const levels = [...(fullest[0]?.group.location.keys() ?? [])];
  for (const [depth, level] of levels.entries()) {
    const domainOf = ({ group }: Disks) => [...group.location.values()].slice(0, depth + 1).join('/');
    const limiting = new Set(fullest.map(domainOf));
    if (serving.some((disks) => limiting.has(domainOf(disks)) && !fullest.includes(disks))) continue;
    const domains = [...groupBy(allUp, domainOf)].map(([path, disks]) => ({
      path,
      name: disks[0].group.location.get(level) ?? '',
      contents: [...groupBy(disks, ({ bytes, held }) => `${bytes} ${held.toFixed(4)}`)]
        .map(([kind, alike]) => `${countOf(alike)} × ${kind}`)
        .sort()
        .join(),
    }));
    const contents = new Set(domains.flatMap((one) => (limiting.has(one.path) ? one.contents : [])));
    const names = domains.flatMap((one) => (contents.has(one.contents) ? one.name : []));
    const areAll = names.length === domains.length;
    if (!areAll && names.some((name) => name === '' || isAssumedDomain(name))) return undefined;
    return { level: levelName(level), names: [...new Set(names)].sort(), areAll };
  }
  return undefined;
}
