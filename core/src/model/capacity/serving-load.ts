/**
 * Computes today's load on the nodes that remain after a failure or during an operation.
 * - A `Load` is the amount of one resource that one component needs.
 * - A `Usage` is the fraction of a resource that the busiest node uses.
 * - A *hard limit* is a resource, such as the CPU, that delays requests when it runs out.
 */

import { cached } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { GuessedLoad } from '../../base/facts/guessed-loads';
import { isCompanion } from '../../base/facts/hardware';
import { queryFactors } from '../../base/facts/query-costs';
import type { Role } from '../../base/facts/roles';
import { copyBytesOn, tiflashCopiesOf } from '../description/data';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { diskLimitsOf } from '../disks/account/limits';
import { judgedDiskWorkOf } from '../disks/account/stated-disks';
import { partLevel } from '../results/names';
import type { Guess } from '../results/outcome';
import type { Overload } from '../results/overload';
import { busiestFirst, busyShare, isSameLoad } from '../results/overload';
import { roleOf } from '../sizing/components';
import type { Outlook, Work } from '../sizing/work';
import { placedFleetOf } from './assumed-domains';
import { fleetOf, groupsWith, nodeCount } from './fleet';
import { atLowEnd, guessedLoadIn } from './guesses';
import { delaysQueries, hardLimits, isHardLimit } from './hard-limits';
import { exceedsAnyLimit } from './judge';
import { partlyRebuilt } from './losses/rebuilt-shares';
import { repairWayOf, settingAgainstRepair } from './losses/repair-way';
import { fleetWithOtherBytes } from './other-bytes';
import { type ServingGroups, situationOf } from './shares';
import { isBeyond, type Load, loadsOf, type Usage, usagesOf } from './usage';

const now: Outlook = { month: 0, end: 'mid' };

/**
 * Returns today's loads on the disks and on the hard limits. The disk loads come from `cluster.data` instead of
 * `cluster.demand`, because a scenario may have changed the amount of data.
 *
 * The fullness of unequal disks decides how PD divides the writes, so `onHardLimits` has a load on the disks too. It is
 * the one that `size` uses, so that both give the same figures.
 */
const loadsToday = remembered((described: Description): Record<'onDisks' | 'onHardLimits', Load[]> => {
  const { demand, data, classes } = described;
  const diskWorks = (['tikv', 'tiflash'] as const)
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
        shareByCopies: 1,
        copies: 1,
        limit: diskLimitsOf(described, 0, component).lowSpace,
        typicalCapacity: undefined,
      }),
    );
  const plannedDisks = data.isReplaced ? undefined : judgedDiskWorkOf(demand, 'tikv');
  const hardWorks = demand.works.filter(
    ({ resource, isDeadline }) => hardLimits.includes(resource) && !isDeadline,
  );
  const loadsFor = (works: readonly Work[]) => loadsOf(works, fleetOf(described).groups, now);
  return {
    onDisks: loadsFor(diskWorks),
    onHardLimits:
      hardWorks.length === 0 ? [] : loadsFor([...(plannedDisks ? [plannedDisks] : diskWorks), ...hardWorks]),
  };
});

/**
 * Returns the use of disks and hard limits on the `serving` nodes. `rebuiltShareOf` gives the fraction of another node's
 * replicas that PD has rebuilt. By default that is all for which it has room. The result omits:
 * - PD;
 * - estimated load on guessed hardware, which cannot support a verdict;
 * - the companions, because the callers do not track their failures.
 */
export function servingLoad(
  described: Description,
  serving: readonly Node[],
  rebuiltShareOf: (node: Node) => number = () => (settingAgainstRepair(described) ? 0 : 1),
): Usage[] {
  const { onDisks, onHardLimits } = loadsToday(described);
  if (onDisks.length + onHardLimits.length === 0) return [];
  const situation = situationWith(described, serving, rebuiltShareOf);
  return [...usagesOf(situation, onDisks), ...usagesOf(situation, onHardLimits).filter(isHardLimit)].filter(
    ({ component, isAssumed }) =>
      component !== 'pd' &&
      !isCompanion(component) &&
      (!isAssumed || described.demand.subject.shapes[roleOf(component)].cpuCores !== undefined),
  );
}

function situationWith(
  described: Description,
  serving: readonly Node[],
  rebuiltShareOf: (node: Node) => number,
): ServingGroups {
  const { groups, rules } = fleetWithOtherBytes(described);
  const servingGroups = groupsWith(groups, serving);
  const isServing = new Set(serving.map(({ id }) => id));
  const absent = described.nodes.filter(({ id }) => !isServing.has(id));
  const withAway = (away: readonly Node[]) => {
    const awayGroups = groupsWith(groups, away);
    const repair = {
      way: repairWayOf(described.demand.subject),
      lowSpace: diskLimitsOf(described).lowSpace,
      before: () => situationWithAllNodes(described),
    };
    const isRepair = nodeCount([...servingGroups, ...awayGroups], 'tikv') < nodeCount(groups, 'tikv');
    return situationOf(rules, servingGroups, isRepair ? repair : undefined, awayGroups);
  };
  const end = withAway(absent.filter((node) => rebuiltShareOf(node) === 0));
  const underWay = absent.map(rebuiltShareOf).filter((share) => share > 0 && share < 1);
  if (underWay.length === 0) return end;
  const start = withAway(absent.filter((node) => rebuiltShareOf(node) < 1));
  return partlyRebuilt(start, end, sum(underWay) / underWay.length);
}

const situationWithAllNodes = remembered(
  (described: Description): ServingGroups => situationWith(described, described.nodes, () => 0),
);

/** Returns `servingLoad` with all nodes up. */
export const usagesWithAllNodes = remembered((described: Description) =>
  servingLoad(described, described.nodes),
);

/** The load after a loss. */
export interface LoadAfter {
  /** The resources that are busy or overloaded, the busiest first. */
  readonly busy: readonly Overload[];
  /** The roles that are overloaded if their nodes of unknown location fail too. */
  readonly possiblyOverloadedRoles: readonly Role[];
}

/**
 * Returns the load on the hard limits without the `lost` nodes. The `possiblyLost` nodes have no known location, and may be
 * lost too. PD rebuilds no replica of the lost nodes that are `returning`.
 */
export function loadAfter(
  described: Description,
  lost: ReadonlySet<Node>,
  possiblyLost: ReadonlySet<Node>,
  returning?: ReadonlySet<Node>,
): LoadAfter {
  const overloadedRolesIn = (one: Description) => {
    const usages =
      possiblyLost.size === 0 ? [] : hardUsagesWithout(one, new Set([...lost, ...possiblyLost]), returning);
    return [...new Set(usages.flatMap(({ use, component }) => (use > 1 ? roleOf(component) : [])))].filter(
      (role) => [...possiblyLost].some((node) => node.role === role),
    );
  };
  return {
    busy: busiestFirst(
      withStandings(described, (one) => {
        const causeOf = causeReader(one, () => one.nodes.filter((node) => !lost.has(node)));
        return hardUsagesWithout(one, lost, returning).flatMap((usage) =>
          overloadsByScope(usage).map((part) => ({ ...part, ...(lost.size > 0 && causeOf(usage, part)) })),
        );
      }),
    ),
    possiblyOverloadedRoles:
      overloadedRolesIn(described).length === 0 ? [] : overloadedRolesIn(atLowEnd(described)),
  };
}

/** Returns a function that says why a part of a usage is busy on the `serving` nodes, unless they simply are fewer. */
export function causeReader(
  described: Description,
  serving: () => readonly Node[],
): (usage: Usage, part: Overload) => Pick<Overload, 'dueTo'> {
  const withoutRepair = once(() => servingLoad(described, serving(), () => 0));
  return ({ component, resource }, { scope, within, at }) => {
    if (at < busyShare) return {};
    const partsIn = (usages: readonly Usage[]) =>
      usages
        .filter((one) => one.component === component && one.resource === resource)
        .flatMap(overloadsByScope);
    if (
      partsIn(usagesWithAllNodes(described)).some(
        (one) => one.scope === scope && Math.abs(one.at - at) < 1e-6,
      )
    )
      return { dueTo: 'today' };
    if (within !== undefined) return { dueTo: 'application' };
    const limit = at > 1 ? 1 : busyShare;
    return component === 'tikv' && partsIn(withoutRepair()).every((one) => one.at < limit)
      ? { dueTo: 'repair' }
      : {};
  };
}

/**
 * Returns the uses that `usesIn` gives for the cluster. One that is overloaded or busy gets its `guess`, if it is not so at
 * the low end.
 */
export function withStandings<Use extends Overload>(
  described: Description,
  usesIn: (described: Description) => readonly Use[],
): Use[] {
  const lowUses = once(() => usesIn(atLowEnd(described)));
  return usesIn(described).map((use) => {
    const { scope, component, resource, at } = use;
    const load = at >= busyShare ? guessedLoadIn(described, resource, component ?? scope) : undefined;
    if (load === undefined) return use;
    // Another node may be the busiest at the low end.
    const ofResource = lowUses().filter((one) => one.resource === resource);
    const low = ofResource.find(isSameLoad(use))?.at ?? Math.max(0, ...ofResource.map(({ at }) => at));
    if (at > 1 ? low > 1 : low >= busyShare) return use;
    // The use of the CPU is linear in the cost of a query.
    const factors = load === 'other-files' ? undefined : queryFactors.unknown[load];
    const high = factors && {
      high: low + ((at - low) * (factors.high - factors.low)) / (factors.mid - factors.low),
    };
    return { ...use, guess: { ...guessOf(described, load), low, ...high } };
  });
}

/** Returns the standing of a shortage that vanishes at the low end of `load`. */
export function guessOf(described: Description, load: GuessedLoad): Guess {
  const isProbable = usagesWithAllNodes(described).some(
    ({ component, resource, use }) => component === load && resource === 'cpu' && use > 1,
  );
  return { load, ...(isProbable && { isProbable }) };
}

/** Returns the use of the hard limits without the `lost` nodes. `returning` is as for `loadAfter`. */
export function hardUsagesWithout(
  described: Description,
  lost: ReadonlySet<Node>,
  returning?: ReadonlySet<Node>,
): readonly Usage[] {
  if (!usagesWithAllNodes(described).some(isHardLimit)) return [];
  const key = [...lost]
    .map((node) => `${node.role} ${node.id}${returning?.has(node) ? ' returns' : ''}`)
    .sort()
    .join();
  return cached(usageCache(described), key, () =>
    servingLoad(
      described,
      described.nodes.filter((node) => !lost.has(node)),
      (node) => (returning?.has(node) || settingAgainstRepair(described) ? 0 : 1),
    ).filter(isHardLimit),
  );
}

/** A host, its machine and its store are often the same loss, and both the table and the verdict ask about it. */
const usageCache = remembered((_: Description) => new Map<string, readonly Usage[]>());

/**
 * Returns the mean use of those nodes of the role that get queries. If they differ, also returns the use of the busiest
 * node, machine or domain, which `scope` names. `at` is the fraction in use.
 */
export function overloadsByScope(usage: Usage): [Overload] | [Overload, Overload] {
  const { component, resource, scope, use, near } = usage;
  const role = roleOf(component);
  const whole = { scope: role, ...(component !== role && { component }), ...(near && { within: near.path }) };
  const mean = near?.mean ?? usage.mean;
  if (scope === role || (near && !isBeyond(use, mean))) return [{ ...whole, resource, at: use }];
  // Several components share the load of a machine.
  const busiest = { scope, ...(partLevel(scope) !== 'machine' && { component }), resource, at: use };
  return [{ ...whole, resource, at: mean }, busiest];
}

/** Returns true if the cores of a component are unknown, and typical machines would be overloaded after a failure. */
export function mayBeOverloaded(described: Description): boolean {
  const { demand } = described;
  const isCpuOfUnknownMachine = ({ component, resource }: Pick<Work, 'component' | 'resource'>) =>
    resource === 'cpu' &&
    delaysQueries(component) &&
    demand.subject.shapes[roleOf(component)].cpuCores === undefined;
  return (
    demand.works.some(isCpuOfUnknownMachine) &&
    exceedsAnyLimit(
      placedFleetOf(described),
      demand,
      now,
      (usage) => isCpuOfUnknownMachine(usage) && usage.isAssumed && usage.use > 1,
    )
  );
}
