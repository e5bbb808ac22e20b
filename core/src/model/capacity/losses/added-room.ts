/**
 * Recognises a change that only gives TiKV more room. PD can then rebuild more replicas on a store, which loads it more.
 * Such a change shows that the store is too weak for a whole repair, but it is not the mistake.
 */

import type { Description } from '../../description/describe';
import { diskLimitsOf } from '../../disks/account/limits';
import { copyRulesOf } from '../copy-rules';
import { isHardLimit } from '../hard-limits';
import { usagesWithAllNodes } from '../serving-load';
import type { Usage } from '../usage';

/** Uses that differ by less than this count as equal. Saved output and a plan file give slightly different figures. */
const noise = 0.005;

/** Returns true if `later` has the same nodes and rules, emptier disks for TiKV, and no more load with all nodes up. */
export function onlyAddsRoom(earlier: Description, later: Description): boolean {
  const isSameLoad = (one: Usage, other: Usage) =>
    one.component === other.component && one.resource === other.resource;
  const isNoHigher = (usage: Usage) =>
    usagesWithAllNodes(earlier).some((old) => isSameLoad(old, usage) && usage.use < old.use + noise);
  return (
    layoutOf(earlier) === layoutOf(later) &&
    fillOf(later) < fillOf(earlier) - noise &&
    usagesWithAllNodes(later).filter(isHardLimit).every(isNoHigher)
  );
}

/** Returns the fill of TiKV's fullest disk as a share of PD's limit, or NaN if it is unknown. */
function fillOf(described: Description): number {
  const disks = usagesWithAllNodes(described).find(
    ({ component, resource }) => component === 'tikv' && resource === 'disk-space',
  );
  return (disks?.use ?? Number.NaN) / diskLimitsOf(described).lowSpace;
}

function layoutOf(described: Description): string {
  return JSON.stringify([
    described.nodes.map(({ id, domains }) => `${id} ${[...domains].sort()}`).sort(),
    copyRulesOf(described).map(
      ({ count, labelConstraints, locationLabels, isolationLevel, leaderPriority }) => [
        count,
        labelConstraints,
        locationLabels,
        isolationLevel,
        leaderPriority,
      ],
    ),
  ]);
}
