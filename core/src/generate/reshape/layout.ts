/**
 * The edit `layout NAME`, for a TiUP topology. Each layout has three sites. The machines of the sites that fit are kept,
 * and the others are replaced. Source of two cities: TiDB documentation, three-data-centers-in-two-cities-deployment.
 */

import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { levelNamed } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { domainOf, type Node } from '../../model/description/nodes';
import { componentOf } from '../../model/sizing/components';
import { setReplication } from '../../rules/set-replication';
import { type Proposal, proposalBetween } from '../../workspace/proposal/proposal';
import { evenShare, exampleRegions } from '../new/layout';
import { defaultCopies } from '../new/wishes';
import { orderEdits } from '../what-if/nodes';
import type { LayoutName } from './cluster-edit';
import { contradictsRules, hasOwnRules, leaderPlacesOf, placingLeaders } from './leader-rules';
import { addingLevel, withHostLevel } from './levels';
import {
  type Location,
  locationOf,
  machinesOf,
  newDomainName,
  nodesIn,
  placeLevelsOf,
  storesOf,
} from './locations';
import { adding, copiesOf, removing, times, type WantedMachine } from './machines';
import { settingReplicas } from './replicas';
import { changed, described, inTurn, type Step, withNotes } from './steps';

const messages = {
  oneZone: tr('No file gives zones, so today’s machines are taken to be in one, which is named {name}.'),
  oneRegion: tr('No file gives regions, so today’s zones are taken to be in one, which is named {name}.'),
};

/** The copies and the PD of two cities: two in each near zone, and one in the far city. */
const twoCityShares = [2, 2, 1] as const;

/** `size` is asked again after its order, because the new nodes may need others. */
const maxOrders = 3;

export function layout(proposal: Proposal, name: LayoutName): Result<Proposal> {
  if (hasOwnRules(proposal)) return contradictsRules;
  const oldCopies = proposal.cluster.replication.maxReplicas.value;
  const copies = name === 'two-cities' ? sum(twoCityShares) : Math.max(defaultCopies, oldCopies);
  const rearranging: Step = (labelled) => {
    const sites = sitesOf(labelled, name);
    const [regionLevel = '', zoneLevel = ''] = levelsOf(described(labelled));
    const far =
      name === 'two-cities' ? { key: regionLevel, value: sites.at(-1)?.[regionLevel] ?? '' } : undefined;
    const siteLevel = name === 'three-regions' ? regionLevel : zoneLevel;
    const { leader } = leaderPlacesOf(labelled);
    return inTurn(
      fillingSites(sites, name === 'two-cities' ? twoCityShares : undefined, oldCopies, copies),
      settingReplicas(copies),
      // Without isolation, PD rebuilds a lost site in the others, which would need room for it. A later step lowers it.
      (one) => changed(one, { edits: isolationEdits(one, siteLevel, copies) }),
      placingLeaders({ far, leader }),
    )(labelled);
  };
  return inTurn(
    withHostLevel,
    withLevel('zone', 'z1', messages.oneZone),
    ...(name === 'three-zones' ? [] : [withLevel('region', exampleRegions[0], messages.oneRegion)]),
    rearranging,
    withOrderedNodes,
  )(proposal);
}

/** Returns the cluster's own names for the levels of regions and of zones. */
function levelsOf(cluster: Description): (string | undefined)[] {
  return ['region', 'zone'].map((name) => levelNamed(placeLevelsOf(cluster), name));
}

/** Returns the step that puts all machines into one domain of a level, unless the cluster has that level. */
function withLevel(level: 'zone' | 'region', name: string, note: typeof messages.oneZone): Step {
  return (proposal) => {
    const [regionLevel, zoneLevel] = levelsOf(described(proposal));
    if ((level === 'zone' ? zoneLevel : regionLevel) !== undefined) return changed(proposal, {});
    // A zone cannot span regions, so each region gets one. A machine of an unknown place stays unknown.
    const known = level === 'zone' ? regionLevel : zoneLevel;
    const valueFor = ([node]: readonly [Node, ...Node[]]) => {
      const other = known === undefined ? name : domainOf(node, known);
      return other && (level === 'zone' && known !== undefined ? `${other}-${name}` : name);
    };
    return addingLevel(level, valueFor)(withNotes(proposal, message(note, { name })));
  };
}

/** Sets `isolation-level` to the level of the sites if each has one copy, and otherwise to that of the machines. */
function isolationEdits(proposal: Proposal, siteLevel: string, copies: number) {
  const cluster = described(proposal);
  const level = copies === defaultCopies ? siteLevel : (cluster.levels[placeLevelsOf(cluster).length] ?? '');
  return level === proposal.cluster.replication.isolationLevel.value
    ? []
    : setReplication(proposal.cluster, 'isolation-level', level);
}

/**
 * Returns the three sites of a layout. Present zones come first: those of the leaders and of the application, and then
 * the largest. Of two cities, the far one is last.
 */
function sitesOf(proposal: Proposal, name: LayoutName): Location[] {
  const cluster = described(proposal);
  const [regionLevel, zoneLevel = ''] = levelsOf(cluster);
  const preferred = [leaderPlacesOf(proposal).leader?.value, proposal.plan?.workload.zone?.value];
  const located = storesOf(cluster).map((store) => locationOf(store, [regionLevel ?? zoneLevel, zoneLevel]));
  const zones = [
    ...groupBy(
      located.filter((one) => zoneLevel in one),
      (one) => JSON.stringify(one).toLowerCase(),
    ).values(),
  ]
    .sort(
      (a, b) =>
        Number(preferred.includes(b[0][zoneLevel])) - Number(preferred.includes(a[0][zoneLevel])) ||
        b.length - a.length,
    )
    .map(([zone]) => zone);
  const regionOf = (zone: Location | undefined) =>
    regionLevel === undefined ? undefined : zone?.[regionLevel];
  // The main region has the most zones. The sort is stable, so a tie goes to that of the first zone.
  const regions = [...groupBy(zones, regionOf).values()].sort((a, b) => b.length - a.length);
  const newNames: string[] = [];
  const newZoneIn = (region: string | undefined): Location => {
    const zone = newDomainName(cluster, zoneLevel, newNames);
    newNames.push(zone);
    return { ...(regionLevel && region && { [regionLevel]: region }), [zoneLevel]: zone };
  };
  const freeRegions = exampleRegions.filter((example) =>
    zones.every((zone) => regionOf(zone)?.toLowerCase() !== example),
  );
  const mainZones = (count: number) =>
    Array.from({ length: count }, (_, index) => regions[0]?.[index] ?? newZoneIn(regionOf(regions[0]?.[0])));
  const zoneOfRegion = (index: number) => regions[index]?.[0] ?? newZoneIn(freeRegions.shift());
  if (name === 'three-zones') return mainZones(3);
  if (name === 'two-cities') return [...mainZones(2), zoneOfRegion(1)];
  // Three regions that exist keep all their zones.
  return [0, 1, 2].map((index) =>
    regions.length >= 3 && regionLevel
      ? { [regionLevel]: regionOf(regions[index]?.[0]) ?? '' }
      : zoneOfRegion(index),
  );
}

/**
 * Returns the step that gives each site its TiKV, PD and TiDB, and empties all other places. A copy keeps as many
 * machines as it has today. `shares` are the copies of each site, and by default they are equal.
 */
function fillingSites(
  sites: readonly Location[],
  shares: readonly number[] | undefined,
  oldCopies: number,
  copies: number,
): Step {
  return (proposal) => {
    const cluster = described(proposal);
    const residents = sites.map((site) => nodesIn(cluster, site));
    const kept = new Set(residents.flat());
    const outside = cluster.nodes.filter((node) => !kept.has(node));
    const ofRole = (nodes: readonly Node[], wanted: string) =>
      machinesOf(nodes.filter(({ role }) => role === wanted));
    const [tikv = 0, pd = 0, tidb = 0] = ['tikv', 'pd', 'tidb'].map(
      (role) => ofRole(cluster.nodes, role).length,
    );
    const isInPlace =
      copies === oldCopies &&
      storesOf({ nodes: outside }).length === 0 &&
      residents.every((nodes) => ofRole(nodes, 'tikv').length > 0);
    const perCopy = Math.ceil(tikv / Math.max(oldCopies, defaultCopies));
    const members = Math.max(defaultCopies, pd - 1 + (pd % 2));
    const added: WantedMachine[] = [];
    const removed = [...outside];
    for (const [index, site] of sites.entries()) {
      const share = shares?.[index] ?? copies / sites.length;
      const presentOf = (role: string) => ofRole(residents[index] ?? [], role);
      const wanted = {
        tikv: Math.max(Math.ceil(share), isInPlace ? presentOf('tikv').length : Math.ceil(share * perCopy)),
        pd: shares?.[index] ?? evenShare(members, sites.length, index),
        // A cluster for TiKV's own API has no TiDB.
        tidb:
          tidb && Math.max(1, evenShare(tidb, sites.length, index), isInPlace ? presentOf('tidb').length : 0),
      };
      for (const role of ['tikv', 'pd', 'tidb'] as const) {
        added.push(...times(wanted[role] - presentOf(role).length, role, site));
        removed.push(...presentOf(role).slice(wanted[role]).flat());
      }
    }
    // Any other process outside the sites is replaced in the site that has the fewest of its kind.
    const others = outside.filter(({ role }) => !['tikv', 'pd', 'tidb'].includes(role));
    const counts = sites
      .slice(0, shares ? 2 : 3)
      .map((site, index) => ({ site, nodes: [...(residents[index] ?? [])] }));
    for (const machine of machinesOf(others)) {
      const countIn = ({ nodes }: (typeof counts)[number]) =>
        nodes.filter((node) => componentOf(node) === componentOf(machine[0])).length;
      const emptiest = counts.reduce((a, b) => (countIn(b) < countIn(a) ? b : a));
      emptiest.nodes.push(...machine);
      added.push(...copiesOf(proposal, machine, emptiest.site));
    }
    return inTurn(adding(added), removing(removed))(proposal);
  };
}

/** Adds the nodes that `size` orders, for the load that today's measurements show. */
export const withOrderedNodes: Step = (start) => {
  let proposal = start;
  for (let round = 0; round < maxOrders; round++) {
    const running = proposal.today.cluster.running ? proposalBetween(proposal.today, proposal) : proposal;
    const orders = ordersOf(described(running)).filter(
      ({ short, costsQuorum, add }) => short && !costsQuorum && add.length > 0,
    );
    const edits = orders.length === 0 ? undefined : orderEdits(proposal, orders);
    const after = edits && changed(proposal, edits);
    if (!after?.ok) break;
    proposal = after.result;
  }
  return { ok: true, result: proposal };
};
