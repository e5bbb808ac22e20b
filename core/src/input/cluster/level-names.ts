/** The usual names of location labels, from the coarsest level to the finest. This is the only such table. */

const ranks: readonly (readonly string[])[] = [
  ['region', 'city', 'country'],
  ['zone', 'az', 'dc', 'idc', 'datacenter', 'data-center', 'site', 'campus'],
  ['room', 'hall', 'floor', 'row'],
  ['rack', 'cabinet', 'chassis'],
  ['host', 'hostname', 'machine', 'server', 'node', 'physical-host'],
];

/**
 * How coarse a level is by its name, from 0; absent for names of a user's own. A prefix, as in
 * `topology.kubernetes.io/zone`, does not count. Names of one rank (zone, az, dc) are used in either order.
 */
export function rankOf(level: string): number | undefined {
  const name = level.slice(level.lastIndexOf('/') + 1).toLowerCase();
  const rank = ranks.findIndex((names) => names.includes(name));
  return rank < 0 ? undefined : rank;
}

/** A value of the level names one machine, to go by its name. */
export function isMachineLevel(level: string): boolean {
  return rankOf(level) === ranks.length - 1;
}

/** The level is that of a zone or a data centre, to go by its name. */
export function isZoneLevel(level: string): boolean {
  return rankOf(level) === 1;
}

/** The level is finer than a zone, to go by its name. */
export function isWithinZone(level: string): boolean {
  return (rankOf(level) ?? 0) > 1;
}

/** Expands `zone` to `topology.kubernetes.io/zone`, if exactly one level ends so and none has the short name. */
export function fullLevelName(name: string, levels: readonly string[]): string {
  const short = name.toLowerCase();
  if (levels.some((level) => level.toLowerCase() === short)) return name;
  const [only, ...others] = levels.filter((level) => level.toLowerCase().endsWith(`/${short}`));
  return only !== undefined && others.length === 0 ? only : name;
}
