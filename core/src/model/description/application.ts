/** Locates the application, and checks whether the cluster's leaders are in its zone. */

import { matchesConstraints } from '../../engines/placement/label-constraint';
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
    const storesThatMayLead = stores.filter(({ domains }) => {
      const store = { ...blankStore, labels: [...domains].map(([key, value]) => ({ key, value })) };
      return tikvRules.some((rule) => rule.role === role && matchesConstraints(store, rule.labelConstraints));
    });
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
