/** Locates the application, and checks how near the cluster's leaders are to it and to their majorities. */

import { sum } from '../../base/collections/sum';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { Rule } from '../../engines/placement/model/rule';
import { blankStore } from '../../engines/placement/model/store';
import { isWithinZone, isZoneLevel, rankOf } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import type { Application } from '../sizing/subject';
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
  const isInApplicationZone = ({ domains }: Node) =>
    [...domains].some(([key, value]) => isZoneLevel(key) && value.toLowerCase() === zone);
  const server = nodes.find((node) => node.role === 'tidb' && isInApplicationZone(node));
  if (server === undefined) return undefined;
  const stores = nodes.filter(({ role }) => role === 'tikv');
  // Returns true if all stores that may lead a data class are in the zone. If the class has rules with the role
  // `leader`, only their stores may lead.
  const areLeadersInZone = ({ rules }: DataClass) => {
    const tikvRules = rules.filter((rule) => !isForTiflash(rule));
    const role = tikvRules.some((rule) => rule.role === 'leader') ? 'leader' : 'voter';
    const storesThatMayLead = tikvRules.flatMap((rule) =>
      rule.role === role ? storesOfRule(rule, stores) : [],
    );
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

function storesOfRule({ labelConstraints }: Rule, stores: readonly Node[]): Node[] {
  return stores.filter(({ domains }) =>
    matchesConstraints(
      { ...blankStore, labels: [...domains].map(([key, value]) => ({ key, value })) },
      labelConstraints,
    ),
  );
}

/**
 * Returns true if rules keep the leader and a majority of each Region in one cloud region, as in the layout of two cities.
 * A write then waits for no other region.
 */
export function commitsInOneRegion(nodes: readonly Node[], classes: readonly DataClass[]): boolean {
  // Without constraints, the copies are spread over all regions.
  if (
    classes.every(({ rules }) =>
      rules.every((rule) => isForTiflash(rule) || rule.labelConstraints.length === 0),
    )
  )
    return false;
  const stores = nodes.filter(({ role }) => role === 'tikv');
  const regionOf = ({ domains }: Node) => [...domains].find(([key]) => rankOf(key) === 0)?.[1].toLowerCase();
  return classes.every(({ rules, share }) => {
    const voting = rules.filter((rule) => !isForTiflash(rule) && rule.role !== 'learner');
    const leadingRole = voting.some(({ role }) => role === 'leader') ? 'leader' : 'voter';
    const leaders = voting.flatMap((rule) => (rule.role === leadingRole ? storesOfRule(rule, stores) : []));
    const [region, otherRegion] = new Set(leaders.map(regionOf));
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
