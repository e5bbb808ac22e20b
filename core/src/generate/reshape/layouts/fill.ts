/** Fills the sites of a layout: first with the machines that are there, and then with new ones like today's. */

import { groupBy } from '../../../base/collections/maps';
import type { Description } from '../../../model/description/describe';
import { domainOf, type Node } from '../../../model/description/nodes';
import type { Proposal } from '../../../workspace/proposal/proposal';
import { descriptionOf } from '../../../workspace/proposal/proposal';
import { isIn, locationOf, machinesOf, placeLevelsOf } from '../locations';
import { adding, copiesOf, removing, times } from '../machines';
import { type EditStep, inTurn } from '../steps';
import {
  type CountedRole,
  countedRoles,
  machinesWith,
  type SettledSite,
  type SiteCensus,
  vacancies,
  wantedCounts,
} from './counts';
import type { LayoutSite } from './sites';

/** A machine to add. It copies `nodes`, which share one machine today. */
interface Copy {
  readonly site: SettledSite;
  readonly nodes: Node[];
}

const isCounted = ({ role }: Node) => countedRoles.some((one) => one === role);

/** Returns the step that gives each site its TiKV, PD and TiDB, and empties all other known places. */
export function fillingSites(sites: readonly LayoutSite[], oldCopies: number, copies: number): EditStep {
  return (proposal) => {
    const described = descriptionOf(proposal);
    const census = censusOf(described, sites);
    const needs = countedRoles.map((role) => {
      const wanted = wantedCounts(census, role, oldCopies, copies);
      return { role, wanted, vacant: vacancies(census, role, wanted) };
    });
    const countsAt = (index: number, field: 'wanted' | 'vacant') =>
      new Map(needs.map((need) => [need.role, need[field][index] ?? 0]));
    const surplus = census.sites.flatMap((site, index) =>
      surplusIn(described, site, countsAt(index, 'wanted')),
    );
    const counted = census.sites.flatMap((site, index) =>
      newMachinesIn(proposal, census, site, countsAt(index, 'vacant')),
    );
    const added = [
      ...withOtherRoles(census, counted).flatMap(({ site, nodes }) => copiesOf(proposal, nodes, site.place)),
      // A role that the cluster lacks has no machine to copy.
      ...needs
        .filter(({ role }) => machinesWith(described.nodes, role).length === 0)
        .flatMap(({ role, vacant }) =>
          sites.flatMap(({ place }, index) => times(vacant[index] ?? 0, role, place)),
        ),
    ];
    return inTurn(adding(added), removing([...census.outside, ...surplus]))(proposal);
  };
}

/** Sorts the nodes into the sites. The labels of one process locate its whole machine. */
function censusOf({ nodes }: Description, sites: readonly LayoutSite[]): SiteCensus {
  const levels = [...new Set(sites.flatMap(({ place }) => Object.keys(place)))];
  const groups = groupBy(machinesOf(nodes), (machine) => {
    const known: Record<string, string> = {};
    for (const level of levels)
      for (const value of machine.flatMap((node) => domainOf(node, level) ?? [])) known[level] ??= value;
    const possible = sites.filter(({ place }) => isIn({ ...place, ...known }, place));
    const [site] = possible;
    if (site === undefined) return 'outside';
    return possible.length === 1 && (Object.keys(site.place).at(-1) ?? '') in known ? site : 'unplaced';
  });
  return {
    sites: sites.map((site) => ({ ...site, nodes: groups.get(site)?.flat() ?? [] })),
    outside: groups.get('outside')?.flat() ?? [],
    unplaced: groups.get('unplaced')?.flat() ?? [],
  };
}

/** Returns the nodes that a site has too many. The others stay spread over its racks, on as few machines as possible. */
function surplusIn(
  described: Description,
  { nodes }: SettledSite,
  wanted: ReadonlyMap<CountedRole, number>,
): Node[] {
  const levels = placeLevelsOf(described);
  const byMachine = groupBy(nodes, ({ machine }) => machine);
  const staying = new Set(nodes.filter((node) => !isCounted(node)));
  for (const [role, count] of wanted) {
    const ranked = machinesWith(nodes, role)
      .map((own) => {
        const all = byMachine.get(own[0].machine) ?? own;
        return {
          own,
          isDown: Number(own[0].isDown),
          stays: Number(all.some((node) => staying.has(node))),
          size: all.length,
        };
      })
      .sort((a, b) => a.isDown - b.isDown || b.stays - a.stays || b.size - a.size);
    const kept = [...groupBy(ranked, ({ own }) => JSON.stringify(locationOf(own[0], levels))).values()]
      .flatMap((inRack) => inRack.map(({ own }, turn) => ({ own, turn })))
      .sort((a, b) => a.turn - b.turn)
      .slice(0, count);
    for (const node of kept.flatMap(({ own }) => withOnePd(own))) staying.add(node);
  }
  return nodes.filter((node) => !staying.has(node));
}

/** Returns a machine's nodes without a second PD, which would give its site a second vote. */
function withOnePd(nodes: readonly Node[]): Node[] {
  const first = nodes.find(({ role }) => role === 'pd');
  return nodes.filter((node) => node.role !== 'pd' || node === first);
}

/** Returns the machines that fill a site's vacancies. Each takes as many of the roles as share a machine today. */
function newMachinesIn(
  proposal: Proposal,
  { unplaced }: SiteCensus,
  site: SettledSite,
  vacant: ReadonlyMap<string, number>,
): Copy[] {
  // The best model has labels and the usual hardware, and is in the site. Of equal ones, it is the last in the file.
  const models = machinesOf(descriptionOf(proposal).nodes)
    .map((nodes) => {
      const [first] = nodes;
      const own = proposal.plan?.hosts.get(first.machineName);
      const isUsual = (own?.cpu ?? own?.memory ?? own?.disks[0]) === undefined;
      const rank =
        4 * Number(!unplaced.includes(first)) + 2 * Number(isUsual) + Number(site.nodes.includes(first));
      return { nodes, rank, roles: [...new Set<string>(nodes.map(({ role }) => role))] };
    })
    .reverse();
  const left = new Map(vacant);
  const copies: Copy[] = [];
  for (;;) {
    const [best] = models
      .map((model) => ({ filled: model.roles.filter((role) => left.get(role)), ...model }))
      .sort(
        (a, b) => b.filled.length - a.filled.length || b.rank - a.rank || a.roles.length - b.roles.length,
      );
    if (!best?.filled.length) return copies;
    const count = Math.min(...best.filled.map((role) => left.get(role) ?? 0));
    const nodes = best.nodes.filter(({ role }) => best.filled.includes(role));
    copies.push(...Array.from({ length: count }, () => ({ site, nodes: withOnePd(nodes) })));
    for (const role of best.filled) left.set(role, (left.get(role) ?? 0) - count);
  }
}

/**
 * Adds the successors of TiFlash, monitoring and the like from the places that are given up. Each goes to the near site
 * with the fewest of its kind. If it shares its machine today, it shares a new one with the same roles.
 */
function withOtherRoles({ sites, outside }: SiteCensus, counted: readonly Copy[]): Copy[] {
  const copies = [...counted];
  for (const machine of machinesOf(outside)) {
    const others = machine.filter((node) => !isCounted(node));
    const [first] = others;
    if (first === undefined) continue;
    const copiesIn = (site: SettledSite) => copies.filter((copy) => copy.site === site);
    const countIn = (site: SettledSite) =>
      [site, ...copiesIn(site)]
        .flatMap(({ nodes }) => nodes)
        .filter(({ role, tiflashMode }) => role === first.role && tiflashMode === first.tiflashMode).length;
    const sharedIn = (site: SettledSite) =>
      copiesIn(site).find(({ nodes }) =>
        nodes.every((node) => isCounted(node) && machine.some(({ role }) => role === node.role)),
      );
    const [site] = sites
      .filter(({ isFar }) => !isFar)
      .sort((a, b) => countIn(a) - countIn(b) || Number(!sharedIn(a)) - Number(!sharedIn(b)));
    if (site === undefined) continue;
    const shared = sharedIn(site);
    const beside = machine.filter((node) => shared?.nodes.some(({ role }) => role === node.role));
    copies[shared ? copies.indexOf(shared) : copies.length] = {
      site,
      nodes: withOnePd([...beside, ...others]),
    };
  }
  return copies;
}
