/** The edit `place MACHINES zone=Z[,Z…]`: it states where existing machines are, and adds or removes none. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { type Result, refused } from '../../base/result';
import { splitPath } from '../../base/text/label-path';
import { isMachineLevel, isWithinZone, levelNamed, rankOf } from '../../input/cluster/level-names';
import { type Description, describeCluster } from '../../model/description/describe';
import { domainOf, type Node } from '../../model/description/nodes';
import { plannedKeysOf } from '../../model/description/planned-places';
import { componentOf } from '../../model/sizing/components';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { isValidLabelValue, refuseName } from '../plan/zones';
import { addingLevel, labelling, withHostLevel } from './levels';
import { type EditLocation, isIn, locationOf, machinesOf, storesOf } from './locations';
import { nodesNamed } from './named-machines';
import { machinesAndPlaces } from './operands';
import { inTurn, withNotes } from './steps';

export interface PlaceEdit {
  readonly kind: 'place';
  readonly machines: string;
  /** The levels with their values, such as `zone=a,b,c`. */
  readonly places: readonly string[];
}

const messages = {
  noLevel: tr(
    '“{key}” is not a location label of this cluster. Use one of: {levels}. For other labels, such as tiers of disks, compare a second topology.',
  ),
  twice: tr('The edit names {level} twice. Write its values with commas, as in `{level}=a,b`.'),
  placed: tr('These machines are in {place}: {addresses}.'),
  waiting: tr(
    'Only the plan file has {level} so far.<cli> The stores and PD get it once you also `place` {addresses}.</cli>',
  ),
  corrected: tr(
    'The files gave another location for {addresses}, which is corrected.<cli> To get new machines there, use `move`.</cli>',
  ),
};

/** Reads the words after `place`. Returns undefined if they have another form. */
export function parsePlace(words: readonly string[]): Result<PlaceEdit> | undefined {
  const operands = machinesAndPlaces(words);
  if (!operands.ok) return operands;
  const [machines, places] = operands.result;
  return machines && places.length > 0 && places.every((pair) => /^[^=]+=./.test(pair))
    ? { ok: true, result: { kind: 'place', machines, places } }
    : undefined;
}

/** Returns the proposal in which the machines have their places. */
export function place(proposal: Proposal, edit: PlaceEdit): Result<Proposal> {
  const described = descriptionOf(proposal);
  const named = nodesNamed(proposal, edit.machines);
  if (!named.ok) return named;
  const values = readValues(described, edit.places);
  if (!values.ok) return values;
  const locations = dealtLocations(named.result, values.result);
  const others = described.nodes.filter(({ machineName }) => !locations.has(machineName));
  for (const [address, location] of locations)
    locations.set(address, { ...enclosingPlaces(described.levels, others, location), ...location });
  const levels = [...new Set([...locations.values()].flatMap((location) => Object.keys(location)))];
  const valueAt = (level: string) => (address: string) => locations.get(address)?.[level];
  const lacking = (level: string) =>
    storesOf(described).filter(
      (store) => (valueAt(level)(store.machineName) ?? domainOf(store, level)) === undefined,
    );
  // PD takes a store without a label to be in every place, so a level waits in the plan until all stores have a value.
  const unknown = levels.filter((level) => !described.levels.includes(level));
  const waiting = unknown.filter((level) => lacking(level).length > 0);
  const added = unknown.filter((level) => !waiting.includes(level));
  const waitingNotes = waiting.map((level) => {
    const addresses = machinesOf(lacking(level)).map(([{ machineName }]) => machineName);
    return editNote('step', messages.waiting, { level, addresses: abbreviatedList(addresses) });
  });
  const placedLevels = new Map(proposal.placedLevels);
  for (const address of locations.keys())
    placedLevels.set(address, [...new Set([...(placedLevels.get(address) ?? []), ...levels])]);
  return inTurn(
    ...levels.map((level) => labelling(level, valueAt(level), waiting.includes(level) ? 'plan' : 'stores')),
    ...(added.length > 0 && !added.some(isMachineLevel) ? [withHostLevel] : []),
    ...added.map((level) => addingLevel(level, ([node]) => domainOf(node, level))),
  )(withNotes({ ...proposal, placedLevels }, ...notesOn(proposal, locations), ...waitingNotes));
}

/** Reads the values of each level, from coarse to fine. Names that the cluster has keep its spelling. */
function readValues(
  { levels, nodes }: Description,
  places: readonly string[],
): Result<Map<string, string[]>> {
  const labelKeys = storesOf({ nodes }).flatMap(({ labels }) => labels.map(({ key }) => key));
  const known = [...new Set([...levels, ...labelKeys, ...plannedKeysOf(nodes)])];
  const pairs = places.flatMap((text) => splitPath(text, known));
  const values = new Map<string, string[]>();
  for (const { kind, value } of pairs.toSorted((a, b) => (rankOf(a.kind) ?? 0) - (rankOf(b.kind) ?? 0))) {
    // `dc` stands for the cluster's `zone`, unless the edit names both.
    const free = known.filter((key) => key === kind || pairs.every((other) => other.kind !== key));
    const isUsual = rankOf(kind) !== undefined && /^[\w./-]+$/.test(kind);
    const level = levelNamed(free, kind) ?? (isUsual ? kind.toLowerCase() : undefined);
    if (level === undefined)
      return refused(messages.noLevel, {
        key: kind,
        levels: [...new Set([...levels, 'region', 'zone', 'rack'])].join(', '),
      });
    if (values.has(level)) return refused(messages.twice, { level });
    const names = value.split(',');
    const invalid = names.find((name) => !isValidLabelValue(name));
    if (invalid !== undefined) return refuseName(invalid);
    const spellings = [...nodes.flatMap((node) => domainOf(node, level) ?? []), ...names];
    values.set(
      level,
      names.map((name) => spellings.find((one) => one.toLowerCase() === name.toLowerCase()) ?? name),
    );
  }
  return { ok: true, result: values };
}

/** Returns the location of each machine by its address. Racks are dealt out within each zone. */
function dealtLocations(nodes: readonly Node[], values: ReadonlyMap<string, readonly string[]>) {
  const locations = new Map<string, EditLocation>();
  for (const [level, names] of values) {
    const zoneOf = ({ machineName }: Node) =>
      isWithinZone(level) && JSON.stringify(locations.get(machineName));
    for (const inside of groupBy(nodes, zoneOf).values())
      for (const [address, turn] of dealtOut(inside, names.length))
        locations.set(address, { ...locations.get(address), [level]: names[turn] ?? '' });
  }
  return locations;
}

/**
 * Deals machines out to `count` places, role by role and TiKV first. Returns the index of each address's place. A shared
 * machine keeps the place that its first role got, and counts there for its other roles.
 */
export function dealtOut(nodes: readonly Node[], count: number): Map<string, number> {
  const turns = new Map<string, number>();
  const ordered = [...storesOf({ nodes }), ...nodes.filter(({ role }) => role === 'pd'), ...nodes];
  for (const peers of groupBy(ordered, (node) => componentOf(node) ?? node.role).values()) {
    const addresses = machinesOf(peers).map(([{ machineName }]) => machineName);
    const loads = Array.from(
      { length: count },
      (_, turn) => addresses.filter((one) => turns.get(one) === turn).length,
    );
    for (const address of addresses.filter((one) => !turns.has(one))) {
      const least = Math.min(...loads);
      const turn = loads.indexOf(least);
      loads[turn] = least + 1;
      turns.set(address, turn);
    }
  }
  return turns;
}

/** Returns the coarser labels on which all other machines of a zone agree, such as its region. */
function enclosingPlaces(
  levels: readonly string[],
  others: readonly Node[],
  location: EditLocation,
): EditLocation {
  // Several zones may have racks of the same name, so a rack tells nothing.
  const zoneLevel = levels.findLast((level) => level in location && !isWithinZone(level));
  if (zoneLevel === undefined) return {};
  const residents = others.filter((node) => isIn(location, { [zoneLevel]: domainOf(node, zoneLevel) ?? '' }));
  return Object.fromEntries(
    levels.slice(0, levels.indexOf(zoneLevel)).flatMap((level) => {
      const [value, other] = new Set(residents.flatMap((node) => domainOf(node, level) ?? []));
      return value === undefined || other !== undefined ? [] : [[level, value]];
    }),
  );
}

function notesOn({ today }: Proposal, locations: ReadonlyMap<string, EditLocation>) {
  const labelsOf = (address: string) => Object.entries(locations.get(address) ?? {});
  const corrected = machinesOf(
    describeCluster(today.cluster, today.plan).nodes.filter((node) =>
      labelsOf(node.machineName).some(([level, value]) => (domainOf(node, level) ?? value) !== value),
    ),
  ).map(([{ machineName }]) => machineName);
  return corrected.length > 0
    ? [editNote('assumption', messages.corrected, { addresses: abbreviatedList(corrected) })]
    : [];
}

/** Says where the placed machines are after all edits, which may have corrected or renamed their places. */
export function placedNotes(proposal: Proposal): Message[] {
  const { placedLevels } = proposal;
  if (placedLevels === undefined) return [];
  const nodes = descriptionOf(proposal).nodes.filter(({ machineName }) => placedLevels.has(machineName));
  const pathOf = ([node]: readonly [Node, ...Node[]]) =>
    Object.entries(locationOf(node, placedLevels.get(node.machineName) ?? []))
      .map((label) => label.join('='))
      .join('/');
  return [...groupBy(machinesOf(nodes), pathOf)].map(([path, machines]) =>
    message(messages.placed, {
      place: path,
      addresses: machines.map(([{ machineName }]) => machineName).join(', '),
    }),
  );
}
