/** Derives the failures that a cluster must have capacity for. */

import { isMachineLevel } from '../../input/cluster/level-names';
import { type SurviveLevel, unstatedSurvival } from '../../input/cluster/survive-objective';
import { rebuiltLevelOf } from '../../input/formats/plan/plan';
import { needsNoSpare } from '../../input/formats/plan/trial-cluster';
import type { Description } from '../description/describe';
import { levelKeys } from '../description/failures/levels';
import { nodesByRole } from '../description/failures/nodes-by-role';
import { plannedLevels } from '../description/planned-places';
import { applicationLabelsOf } from '../network/application';
import { levelWord } from '../results/names';

export interface Tolerance {
  /**
   * The smallest thing that may fail. If a whole domain may fail, this is `machine`, because a cluster that survives
   * the loss of a domain must also survive the loss of a machine.
   */
  readonly unit: 'nothing' | 'process' | 'machine';
  /**
   * The label keys that identify a domain that may fail as a whole, coarse to fine, in lower case. Empty if no domain
   * may fail.
   */
  readonly keys: readonly string[];
  /**
   * The level that the plan's `objectives.survive` names. Set only if the cluster has fewer than two domains on that
   * level, so that it cannot survive the loss of one.
   */
  readonly missingLevel?: string;
  /** The location of the application. A failure there is judged separately, because the queries arrive there. */
  readonly application?: ReadonlyMap<string, string>;
  /** The failures for whose repair the disks keep room, if those are not all. With `in-place`, only a stated level counts. */
  readonly rebuilt?: Pick<Tolerance, 'unit' | 'keys'> & { readonly isStated: boolean };
}

/** Returns the tolerance that `objectives.survive` and `objectives.rebuild` ask for. By default, one machine may fail. */
export function toleranceOf(described: Description): Tolerance {
  const { plan } = described.demand.subject;
  const application = applicationLabelsOf(described.network);
  const survived = plan?.objectives.survive ?? unstatedSurvival.machines;
  const rebuilt = rebuiltLevelOf(plan, 'anywhere');
  return {
    ...toleranceFor(described, survived),
    ...(application && { application }),
    ...(rebuilt.value !== survived.value && {
      rebuilt: { ...toleranceFor(described, rebuilt), isStated: rebuilt === plan?.objectives.rebuild },
    }),
  };
}

function toleranceFor(
  { demand, nodes, levels, unknownLabels }: Description,
  { value: level, unit }: SurviveLevel,
): Tolerance {
  if (needsNoSpare(demand.subject)) return { unit: 'nothing', keys: [] };
  if (unit === 'process') return { unit, keys: [] };
  const wantedLevel = level.toLowerCase();
  const isWanted = (key = '') => [key, levelWord(key)].some((name) => name.toLowerCase() === wantedLevel);
  // Accept a level in `unknownLabels` without counting its domains. Such a label's values are set on the Kubernetes
  // Nodes, and are not in the files.
  const wantedUnknownLabel = unknownLabels.find((key) => isWanted(key) && !isMachineLevel(key));
  if (wantedUnknownLabel !== undefined) return { unit: 'machine', keys: [wantedUnknownLabel.toLowerCase()] };
  const byRole = nodesByRole(nodes);
  const plannedHost = unit === 'machine' ? plannedLevels(nodes, levels).find(isMachineLevel) : undefined;
  // The label keys from the coarsest level down to the wanted one.
  const keys = (
    levelKeys(levels, byRole).find((path) => isWanted(path.at(-1)) || path.at(-1) === plannedHost) ?? []
  ).map((key) => key.toLowerCase());
  const domains = new Set(byRole.stores.flatMap((store) => domainPath(store.domains, keys) ?? []));
  return domains.size >= 2 || unit === 'machine'
    ? { unit: 'machine', keys }
    : { unit: 'machine', keys: [], missingLevel: wantedLevel };
}

/**
 * Returns true if two locations have a label key in common, and agree on all common keys. Other keys are ignored,
 * because a machine that is not bought yet may have no label but its cloud region.
 */
export function matchesLocation(
  location: ReadonlyMap<string, string>,
  wanted: ReadonlyMap<string, string>,
): boolean {
  const commonLabels = [...wanted].filter(([key]) => location.has(key));
  return (
    commonLabels.length > 0 &&
    commonLabels.every(([key, value]) => location.get(key)?.toLowerCase() === value.toLowerCase())
  );
}

/** Returns a path such as `zone=z1`, in lower case as PD compares it, or undefined if one of the labels is unknown. */
export function domainPath(
  location: ReadonlyMap<string, string>,
  keys: readonly string[],
): string | undefined {
  if (keys.length === 0 || !keys.every((key) => location.has(key))) return undefined;
  return keys.map((key) => `${key}=${location.get(key)?.toLowerCase()}`).join('/');
}
