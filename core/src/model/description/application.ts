/** Locates the application, and checks how near the cluster's leaders are to it and to their majorities. */

import { sum } from '../../base/collections/sum';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { Rule } from '../../engines/placement/model/rule';
import { blankStore } from '../../engines/placement/model/store';
import { isWithinZone, isZoneLevel, rankOf } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import type { Application, Subject } from '../sizing/subject';
import { type DataClass, isForTiflash } from './classes';
import type { Node } from './nodes';

/**
 * Returns the application's location. Returns undefined if the plan lacks `workload.zone`, or if no TiDB server is
 * known to be in that zone.
 */
export function applicationOf(
  plan: Plan | undefined,
  nodes: readonly Node[],
  classes: readonly DataClass[],
): Application | undefined {
  const zone = plan?.workload.zone?.value.toLowerCase();
  if (zone === undefined) return undefined;
  const isInApplicationZone = (node: Node) => isInZone(node, zone);
  const server = nodes.find((node) => node.role === 'tidb' && isInApplicationZone(node));
  if (server === undefined) return undefined;
  const stores = nodes.filter(({ role }) => role === 'tikv');
  const areLeadersInZone = (dataClass: DataClass) => {
    const storesThatMayLead = leadingStores(dataClass, stores);
    return storesThatMayLead.length > 0 && storesThatMayLead.every(isInApplicationZone);
  };
  return {
    // The location keeps only the well-known labels down to the zone, such as `region` and `zone`.
    location: new Map([...server.domains].filter(([key]) => rankOf(key) !== undefined && !isWithinZone(key))),
    areLeadersNear:
      nodes.some((node) => node.role === 'pd' && isInApplicationZone(node)) &&
      classes.every((dataClass) => dataClass.share === 0 || areLeadersInZone(dataClass)),
  };
}

function isInZone({ domains }: Node, zone: string): boolean {
  return [...domains].some(([key, value]) => isZoneLevel(key) && value.toLowerCase() === zone);
}

/** Returns the stores that may lead. If there are rules with the role `leader`, only their stores may. */
function leadingStores({ rules }: Pick<DataClass, 'rules'>, stores: readonly Node[]): Node[] {
  const tikvRules = rules.filter((rule) => !isForTiflash(rule));
  const role = tikvRules.some((rule) => rule.role === 'leader') ? 'leader' : 'voter';
  return tikvRules.flatMap((rule) => (rule.role === role ? storesOfRule(rule, stores) : []));
}

/**
 * Returns the widest level that a query crosses on its way to a leader, or undefined if any store may lead. Without
 * `workload.zone`, the application is taken to run where the leaders are. So is PD's leader.
 */
export function leaderDistanceOf(
  plan: Plan | undefined,
  nodes: readonly Node[],
  classes: readonly DataClass[],
  cityLabel: string | undefined,
): Subject['leaderDistance'] {
  if (!hasConstraints(classes)) return undefined;
  const stores = nodes.filter(({ role }) => role === 'tikv');
  const leaders = classes.flatMap((dataClass) =>
    dataClass.share === 0 ? [] : leadingStores(dataClass, stores),
  );
  const zone = plan?.workload.zone?.value.toLowerCase();
  const beside = zone === undefined ? leaders : nodes.filter((node) => isInZone(node, zone));
  if (leaders.length === 0 || beside.length === 0) return undefined;
  // A query passes through TiDB and asks PD, so the nearest of each count too.
  const places = [
    ...new Map([...leaders, ...beside].map((node) => [placesOf(node, cityLabel).join(), node])).values(),
  ];
  const distances = ['tidb', 'pd'].map((role) => {
    const levels = nodes.flatMap((node) =>
      node.role === role ? widestLevelAmong([...places, node], cityLabel) : [],
    );
    return distanceLevels.find((level) => levels.includes(level)) ?? widestLevelAmong(places, cityLabel);
  });
  return distanceLevels.findLast((level) => distances.includes(level));
}

const distanceLevels = ['host', 'zone', 'region'] as const;

/** `cityLabel` is the cluster's own location label for its cities. The plan may also give a region that PD does not know. */
function namesCities(key: string, cityLabel: string | undefined): boolean {
  return rankOf(key) === 0 || key === cityLabel?.toLowerCase();
}

/** Returns the labels of a node that name a region or a zone. */
function placesOf({ domains }: Node, cityLabel: string | undefined): [key: string, value: string][] {
  return [...domains].filter(([key]) => namesCities(key, cityLabel) || isZoneLevel(key));
}

/** Returns the widest level on which the known places of these nodes differ. */
export function widestLevelAmong(
  nodes: readonly Node[],
  cityLabel: string | undefined,
): (typeof distanceLevels)[number] {
  const places = nodes.flatMap((node) => placesOf(node, cityLabel));
  const lastValues = new Map(places);
  const keys = places.flatMap(([key, value]) =>
    value.toLowerCase() === lastValues.get(key)?.toLowerCase() ? [] : key,
  );
  return keys.length === 0 ? 'host' : keys.some((key) => namesCities(key, cityLabel)) ? 'region' : 'zone';
}

function hasConstraints(classes: readonly DataClass[]): boolean {
  return classes.some(({ rules }) =>
    rules.some((rule) => !isForTiflash(rule) && rule.labelConstraints.length > 0),
  );
}

function storesOfRule({ labelConstraints }: Rule, stores: readonly Node[]): Node[] {
  return stores.filter(({ labels, domains }) =>
    matchesConstraints(
      { ...blankStore, labels: [...labels, ...[...domains].map(([key, value]) => ({ key, value }))] },
      labelConstraints,
    ),
  );
}

/**
 * Returns true if rules keep the leader and a majority of each Region in one cloud region, as in the layout of two cities.
 * A write then waits for no other region.
 */
export function commitsInOneRegion(
  nodes: readonly Node[],
  classes: readonly DataClass[],
  cityLabel: string | undefined,
): boolean {
  // Without constraints, the copies are spread over all regions.
  if (!hasConstraints(classes)) return false;
  const stores = nodes.filter(({ role }) => role === 'tikv');
  const regionOf = ({ domains }: Node) =>
    [...domains].find(([key]) => namesCities(key, cityLabel))?.[1].toLowerCase();
  return classes.every(({ rules, share }) => {
    const voting = rules.filter((rule) => !isForTiflash(rule) && rule.role !== 'learner');
    const [region, otherRegion] = new Set(leadingStores({ rules }, stores).map(regionOf));
    const near = voting.filter((rule) =>
      storesOfRule(rule, stores).every((store) => regionOf(store) === region),
    );
    const countOf = (some: readonly Rule[]) => sum(some.map(({ count }) => count));
    return (
      share === 0 ||
      (region !== undefined && otherRegion === undefined && 2 * countOf(near) > countOf(voting))
    );
  });
}
