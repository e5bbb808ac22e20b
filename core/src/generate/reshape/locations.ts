/** Finds the locations in which an edit puts new machines. A location has the label values above the machine. */

import { groupBy } from '../../base/collections/maps';
import { nextNumberedName } from '../../base/collections/natural';
import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { splitPath } from '../../base/text/label-path';
import type { StoreLabel } from '../../engines/placement/model/store';
import { distanceLabelsOf } from '../../input/cluster/distance-labels';
import {
  isMachineLevel,
  isWithinZone,
  isZoneLevel,
  levelNamed,
  rankOf,
} from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { atLikelyLocation, domainOf, type Node } from '../../model/description/nodes';
import { isValidLabelValue, refuseName } from '../plan/zones';

export type EditLocation = Readonly<Record<string, string>>;

const messages = {
  noLevels: tr(
    'The stores have no location labels.<cli> Say where they are with `place all zone=a,b,c`, or use `layout three-zones`.</cli>',
  ),
  twice: tr('One location has only one {level}, but the edit names two.'),
  noLevel: tr(
    '“{key}” is not a location label of this cluster. Use one of: {levels}. For other labels, such as tiers of disks, compare a second topology.',
  ),
};

/** Returns the location labels above the machine, from coarse to fine. */
export function placeLevelsOf({ levels, nodes }: Pick<Description, 'levels' | 'nodes'>): readonly string[] {
  const machineIndex = levels.findIndex(isMachineLevel);
  if (machineIndex >= 0) return levels.slice(0, machineIndex);
  // A last level with a custom name is that of the machines if each of them has a value of its own.
  const finest = levels.at(-1) ?? '';
  const domains = groupBy(storesOf({ nodes }), (store) => domainOf(store, finest));
  const namesMachines =
    levels.length > 1 &&
    rankOf(finest) === undefined &&
    [...domains.values()].every((stores) => machinesOf(stores).length === 1);
  return namesMachines ? levels.slice(0, -1) : levels;
}

/** Returns the level of the zones, or else the coarsest one above the machines. */
export function zoneLevelOf(described: Pick<Description, 'levels' | 'nodes'>): string | undefined {
  const levels = placeLevelsOf(described);
  return levels.find(isZoneLevel) ?? levels[0];
}

/** Returns the level of the picture's columns. Unlike `zoneLevelOf`, it is `dc` if `[zone, dc]` describes two cities. */
export function columnLevelOf(described: Description): string | undefined {
  return distanceLabelsOf(described.source.cluster).zone ?? zoneLevelOf(described);
}

export function storesOf({ nodes }: Pick<Description, 'nodes'>): Node[] {
  return nodes.filter(({ role }) => role === 'tikv');
}

/** Groups nodes by their machine, in the order of the file. */
export function machinesOf(nodes: readonly Node[]): [Node, ...Node[]][] {
  return [...groupBy(nodes, ({ machine }) => machine).values()];
}

/** Returns where a node is. As in the drawing, a machine without a zone is with the stores of its subnet. */
export function locationOf(node: Node, levels: readonly string[]): EditLocation {
  return Object.fromEntries(
    levels.flatMap((level) => {
      const value = domainOf(atLikelyLocation(node), level);
      return value === undefined ? [] : [[level, value]];
    }),
  );
}

/** Returns true if a location has all labels of `place`. As in PD, the case of a value is ignored. */
export function isIn(location: EditLocation, place: EditLocation): boolean {
  return Object.entries(place).every(([key, value]) => location[key]?.toLowerCase() === value.toLowerCase());
}

/** Returns the nodes that are in a place. */
export function nodesIn({ nodes }: Pick<Description, 'nodes'>, place: EditLocation): Node[] {
  return nodes.filter((node) => isIn(locationOf(node, Object.keys(place)), place));
}

/** Reads a place such as `zone=z1`, `region=west/zone=z4`, or a zone's bare name. Its keys are spelled as in the cluster. */
export function readPlace(described: Description, text: string): Result<EditLocation> {
  const levels = placeLevelsOf(described);
  const zoneLevel = zoneLevelOf(described);
  if (zoneLevel === undefined) return refused(messages.noLevels);
  const place: Record<string, string> = {};
  for (const { kind, value } of splitPath(text.includes('=') ? text : `${zoneLevel}=${text}`, levels)) {
    const level = levelNamed(levels, kind);
    if (level === undefined) return refused(messages.noLevel, { key: kind, levels: levels.join(', ') });
    if (!isValidLabelValue(value)) return refuseName(value);
    if (level in place) return refused(messages.twice, { level });
    place[level] = value;
  }
  return { ok: true, result: place };
}

/** Returns the finest label of a place. */
export function finestLabelOf(place: EditLocation, levels: readonly string[]): StoreLabel {
  const key = levels.findLast((level) => level in place) ?? '';
  return { key, value: place[key] ?? '' };
}

/** Returns a name for a new domain of a level, which continues the names that exist: z4 after z3, or 1d after 1c. */
export function newDomainName(
  { nodes }: Pick<Description, 'nodes'>,
  level: string,
  taken: readonly string[] = [],
): string {
  const names = [...new Set([...nodes.flatMap((node) => domainOf(node, level) ?? []), ...taken])];
  const last = names.toSorted().at(-1) ?? '';
  const lettered =
    /[-_\d][a-y]$/.test(last) &&
    last.slice(0, -1) + String.fromCharCode(last.charCodeAt(last.length - 1) + 1);
  const candidates = [
    lettered || nextNumberedName(names),
    ...Array.from(
      { length: names.length + 1 },
      (_, index) => `${isZoneLevel(level) ? 'z' : level}${names.length + index + 1}`,
    ),
  ];
  return (
    candidates.find((name) => name && names.every((one) => one.toLowerCase() !== name.toLowerCase())) ?? level
  );
}

/**
 * Returns the locations of TiKV's machines in a place. A place without stores is laid out like the largest one of its
 * level: it is in the same region unless it names another, and has as many racks.
 */
function locationsIn(described: Description, place: EditLocation): EditLocation[] {
  const levels = placeLevelsOf(described);
  const distinct = (locations: readonly EditLocation[]) =>
    [...groupBy(locations, (one) => JSON.stringify(one)).values()].map(([one]) => one);
  const ofStores = storesOf(described).map((store) => locationOf(store, levels));
  const complete = ofStores.filter((location) => levels.every((level) => level in location));
  const inside = (complete.length > 0 ? complete : ofStores).filter((location) => isIn(location, place));
  if (inside.length > 0) return distinct(inside);
  const { key, value } = finestLabelOf(place, levels);
  const [coarser, finer] = [levels.slice(0, levels.indexOf(key)), levels.slice(levels.indexOf(key) + 1)];
  // The place may already have other nodes, which tell its region and the spelling of its name.
  const [resident] = nodesIn(described, place);
  const stated = { ...place, ...(resident && locationOf(resident, [...coarser, key])) };
  const { [key]: _, ...parent } = stated;
  const siblings = ofStores.filter((location) => isIn(location, parent));
  const [largest = [{}]] = [
    ...groupBy(siblings.length > 0 ? siblings : ofStores, (location) =>
      [...coarser, key].map((level) => location[level]).join(),
    ).values(),
  ].sort((a, b) => b.length - a.length);
  return distinct(
    largest.map((like: EditLocation) => {
      const within = finer.map((level) => [
        level,
        isWithinZone(level)
          ? (like[level] ?? '').replace(like[key] ?? value, value)
          : newDomainName(described, level),
      ]);
      return { ...like, ...Object.fromEntries(within.filter(([, name]) => name !== '')), ...stated };
    }),
  );
}

/**
 * Returns a function that completes the place of a new machine with the levels that it leaves open, such as the rack.
 * It picks the location with the fewest of `peers` and of its earlier picks. The place need not exist yet.
 */
export function locationPicker(
  described: Description,
  peers: readonly Node[],
): (place: EditLocation) => EditLocation {
  const levels = placeLevelsOf(described);
  const zoneIndex = Math.max(0, levels.indexOf(zoneLevelOf(described) ?? ''));
  const pathsOf = (location: EditLocation) =>
    levels.map((_, depth) =>
      levels
        .slice(0, depth + 1)
        .map((level) => location[level]?.toLowerCase())
        .join('/'),
    );
  const counts = new Map<string, number>();
  const count = (location: EditLocation) => {
    for (const path of pathsOf(location)) counts.set(path, (counts.get(path) ?? 0) + 1);
  };
  for (const [node] of machinesOf(peers)) count(locationOf(node, levels));
  const candidates = new Map<string, readonly { location: EditLocation; paths: string[] }[]>();
  return (place) => {
    const key = JSON.stringify(place);
    const choices =
      candidates.get(key) ??
      locationsIn(
        described,
        Object.fromEntries(Object.entries(place).filter(([level]) => levels.includes(level))),
      ).map((location) => ({
        location,
        paths: pathsOf(location).slice(zoneIndex),
      }));
    candidates.set(key, choices);
    const fullness = ({ paths }: (typeof choices)[number]) => paths.map((path) => counts.get(path) ?? 0);
    const [best] = choices.toSorted((a, b) => {
      const other = fullness(b);
      return (
        fullness(a)
          .map((share, depth) => share - (other[depth] ?? 0))
          .find((difference) => difference !== 0) ?? 0
      );
    });
    // Only the plan knows these levels.
    const planned = Object.entries(place).filter(([level]) => !levels.includes(level));
    const location = { ...Object.fromEntries(planned), ...(best?.location ?? place) };
    count(location);
    return location;
  };
}
