/** The usual names of location labels, from the coarsest level to the finest. This is the only such table. */

const ranks: readonly (readonly string[])[] = [
  ['region', 'city', 'country'],
  ['zone', 'az', 'dc', 'idc', 'datacenter', 'data-center', 'site', 'campus'],
  ['room', 'hall', 'floor', 'row'],
  ['rack', 'cabinet', 'chassis'],
  ['host', 'hostname', 'machine', 'server', 'node', 'physical-host'],
];

/**
 * Returns the rank of a level's name, from 0 for the coarsest, or undefined for a custom name. A prefix, as in
 * `topology.kubernetes.io/zone`, is ignored. Names of the same rank (zone, az, dc) may be nested in any order.
 */
export function rankOf(level: string): number | undefined {
  const name = level.slice(level.lastIndexOf('/') + 1).toLowerCase();
  const rank = ranks.findIndex((names) => names.includes(name));
  return rank < 0 ? undefined : rank;
}

/** Returns whether a level's name suggests that each of its values is one machine. */
export function isMachineLevel(level: string): boolean {
  return rankOf(level) === ranks.length - 1;
}

/** Returns whether a level's name suggests a zone or a data centre. */
export function isZoneLevel(level: string): boolean {
  return rankOf(level) === 1;
}

/** Returns whether a level's name suggests a level finer than a zone. */
export function isWithinZone(level: string): boolean {
  return (rankOf(level) ?? 0) > 1;
}

/** Expands `zone` to `topology.kubernetes.io/zone`, if exactly one level has that ending and none is named `zone`. */
export function fullLevelName(name: string, levels: readonly string[]): string {
  const short = name.toLowerCase();
  if (levels.some((level) => level.toLowerCase() === short)) return name;
  const [only, ...others] = levels.filter((level) => level.toLowerCase().endsWith(`/${short}`));
  return only !== undefined && others.length === 0 ? only : name;
}
