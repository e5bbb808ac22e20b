/** Derives the failures that a cluster must have capacity for. */

import { isMachineLevel } from '../../input/cluster/level-names';
import { unstatedSurvival } from '../../input/cluster/survive-objective';
import type { Description } from '../description/describe';
import { levelKeys } from '../description/failures/levels';
import { nodesByRole } from '../description/failures/nodes-by-role';
import { levelWord } from '../results/names';

export interface Tolerance {
  /** The smallest thing that may fail. Surviving a zone includes surviving a machine in it. */
  readonly unit: 'nothing' | 'process' | 'machine';
  /**
   * The label keys that identify a domain that may fail as a whole, coarse to fine, in lower case. Empty if no domain
   * may fail.
   */
  readonly keys: readonly string[];
  /** The level of `objectives.survive`. Set only if the cluster has fewer than two domains on that level. */
  readonly missingLevel?: string;
  /** The location of the application. A failure there counts as a different kind from the same failure elsewhere. */
  readonly application?: ReadonlyMap<string, string>;
}

/** Returns the tolerance that `objectives.survive` asks for. By default, one process may fail. */
export function toleranceOf(cluster: Description): Tolerance {
  const application = cluster.demand.subject.application?.place;
  return { ...wantedTolerance(cluster), ...(application && { application }) };
}

function wantedTolerance({ demand, nodes, levels, unknownLabels }: Description): Tolerance {
  const { value, unit } = demand.subject.plan?.objectives.survive ?? unstatedSurvival.capacity;
  if (unit === 'nothing' || unit === 'process') return { unit, keys: [] };
  const wanted = value.toLowerCase();
  const isWanted = (key = '') => [key, levelWord(key)].some((name) => name.toLowerCase() === wanted);
  const unknown = unknownLabels.find((key) => isWanted(key) && !isMachineLevel(key));
  if (unknown !== undefined) return { unit: 'machine', keys: [unknown.toLowerCase()] };
  const where = nodesByRole(nodes);
  const keys = (levelKeys(levels, where).find((path) => isWanted(path.at(-1))) ?? []).map((key) =>
    key.toLowerCase(),
  );
  const domains = new Set(where.stores.flatMap((store) => domainPath(store.domains, keys) ?? []));
  return domains.size >= 2 || unit === 'machine'
    ? { unit: 'machine', keys }
    : { unit: 'machine', keys: [], missingLevel: wanted };
}

/**
 * Returns true if `place` matches `wanted` in the labels that both have. A machine that is still to be bought may
 * have only a region.
 */
export function isAt(place: ReadonlyMap<string, string>, wanted: ReadonlyMap<string, string>): boolean {
  const shared = [...wanted].filter(([key]) => place.has(key));
  return (
    shared.length > 0 && shared.every(([key, value]) => place.get(key)?.toLowerCase() === value.toLowerCase())
  );
}

/** Returns a path such as `zone=z1`, in lower case as PD compares it, or undefined if one of the labels is unknown. */
export function domainPath(place: ReadonlyMap<string, string>, keys: readonly string[]): string | undefined {
  if (keys.length === 0 || !keys.every((key) => place.has(key))) return undefined;
  return keys.map((key) => `${key}=${place.get(key)?.toLowerCase()}`).join('/');
}
