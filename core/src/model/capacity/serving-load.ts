/** Computes today's load on the nodes that remain after a failure or during an operation. */

import { remembered } from '../../base/collections/remembered';
import { isCompanion } from '../../base/facts/hardware';
import type { Role } from '../../base/facts/roles';
import { copyBytesOn, tiflashCopiesOf } from '../description/data';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import type { Overload } from '../results/overload';
import { busiestFirst } from '../results/overload';
import { roleOf } from '../sizing/components';
import type { Outlook, Work } from '../sizing/work';
import { placedFleetOf } from './assumed-domains';
import { fleetOf, groupsWith, nodeCount } from './fleet';
import { delaysQueries, hardLimits, isHardLimit } from './hard-limits';
import { exceeds } from './judge';
import { fleetWithOtherBytes } from './other-bytes';
import { situationOf } from './shares';
import { type Load, loadsOf, type Usage, usagesOf } from './usage';

const now: Outlook = { month: 0, end: 'mid' };

/** Returns today's loads. The bytes come from the description, because a scenario may have changed them. */
const loadsToday = remembered((cluster: Description): Load[] => {
  const { demand, data, classes, view } = cluster;
  const disks = (['tikv', 'tiflash'] as const)
    .filter(
      (component) =>
        !data.isAssumed &&
        (component === 'tikv' || (data.tiflashCopyBytes !== undefined && tiflashCopiesOf(classes) > 0)),
    )
    .map(
      (component): Work => ({
        component,
        resource: 'disk-space',
        amount: () => data.regions * copyBytesOn(data, component),
        copied: 1,
        copies: 1,
        limit: view.config.schedule.lowSpaceRatio,
        usual: undefined,
      }),
    );
  return loadsOf(
    [
      ...disks,
      ...demand.works.filter(({ resource, isDeadline }) => hardLimits.includes(resource) && !isDeadline),
    ],
    fleetOf(cluster).groups,
    now,
  );
});

/**
 * Returns the use of disks and hard limits on the `serving` nodes. Nodes that are `away` keep their copies, and the
 * copies of all other nodes are rebuilt. Omits estimated load on guessed hardware, which cannot support a verdict.
 * Also omits the companions, because the callers do not track their failures.
 */
export function servingLoad(
  cluster: Description,
  serving: readonly Node[],
  away: readonly Node[] = [],
): Usage[] {
  const loads = loadsToday(cluster);
  if (loads.length === 0) return [];
  const { groups, rules } = fleetWithOtherBytes(cluster);
  const [up, waiting] = [groupsWith(groups, serving), groupsWith(groups, away)];
  const isRepair = nodeCount([...up, ...waiting], 'tikv') < nodeCount(groups, 'tikv');
  return usagesOf(situationOf(rules, up, isRepair, waiting), loads).filter(
    ({ component, isAssumed }) =>
      component !== 'pd' &&
      !isCompanion(component) &&
      (!isAssumed || cluster.demand.subject.shapes[roleOf(component)].cpuCores !== undefined),
  );
}

/** Returns `servingLoad` with all nodes up. */
export const usualLoad = remembered((cluster: Description) => servingLoad(cluster, cluster.nodes));

/** The load after a loss. */
export interface LoadAfter {
  /** The resources that are busy or overloaded, the busiest first. */
  readonly busy: readonly Overload[];
  /** The roles that are overloaded if their nodes of unknown location fail too. */
  readonly open: readonly Role[];
}

/** Returns the load without the `lost` nodes. The nodes in `perhaps` have no known location, and may be lost too. */
export function loadAfter(
  cluster: Description,
  lost: ReadonlySet<Node>,
  perhaps: ReadonlySet<Node>,
): LoadAfter {
  const overfull = overfullDisks(cluster);
  const without = (isLost: (node: Node) => boolean) =>
    usualLoad(cluster).some(isHardLimit)
      ? servingLoad(
          cluster,
          cluster.nodes.filter((node) => !isLost(node)),
        ).filter(isHardLimit)
      : [];
  const atWorst = perhaps.size === 0 ? [] : without((node) => lost.has(node) || perhaps.has(node));
  return {
    busy: busiestFirst([...overfull, ...without((node) => lost.has(node))].flatMap(byScope)),
    open: [...new Set(atWorst.flatMap(({ use, component }) => (use > 1 ? roleOf(component) : [])))].filter(
      (role) => [...perhaps].some((node) => node.role === role),
    ),
  };
}

/**
 * Returns the disks that cannot hold the planned data even with all nodes up. Empty with a dump, because measured
 * data evidently fits.
 */
export function overfullDisks(cluster: Description): Usage[] {
  return cluster.dumps.includes('store')
    ? []
    : usualLoad(cluster).filter(({ resource, use }) => resource === 'disk-space' && use > 1);
}

/** Returns the use of the whole component, and also that of its busiest part if the nodes differ. */
export function byScope({ component, resource, scope, use, mean }: Usage): Overload[] {
  const role = roleOf(component);
  const busiest = { scope, resource, at: use };
  return scope === role ? [busiest] : [{ scope: role, resource, at: mean }, busiest];
}

/** Returns true if the cores of a component are unknown, and usual machines would be overloaded after a failure. */
export function mayBeOverloaded(cluster: Description): boolean {
  const { demand } = cluster;
  const isGuessed = ({ component, resource }: Pick<Work, 'component' | 'resource'>) =>
    resource === 'cpu' &&
    delaysQueries(component) &&
    demand.subject.shapes[roleOf(component)].cpuCores === undefined;
  return (
    demand.works.some(isGuessed) &&
    exceeds(placedFleetOf(cluster), demand, now, (one) => isGuessed(one) && one.isAssumed && one.use > 1)
  );
}
