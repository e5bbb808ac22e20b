/** Locates the application, and checks whether the cluster's leaders are in its zone. */

import { matchesConstraints } from '../../engines/placement/label-constraint';
import { blankStore } from '../../engines/placement/model/store';
import { isWithinZone, isZoneLevel, rankOf } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import type { Application } from '../sizing/subject';
import { type DataClass, isForTiflash } from './classes';
import type { Node } from './nodes';

/**
 * Returns the application's location, or undefined without `workload.zone` or if no TiDB server is known to be in
 * that zone.
 */
export function applicationOf(
  plan: Plan | undefined,
  nodes: readonly Node[],
  classes: readonly DataClass[],
): Application | undefined {
  const zone = plan?.workload.zone?.value.toLowerCase();
  if (zone === undefined) return undefined;
  const isNear = ({ domains }: Node) =>
    [...domains].some(([key, value]) => isZoneLevel(key) && value.toLowerCase() === zone);
  const server = nodes.find((node) => node.role === 'tidb' && isNear(node));
  if (server === undefined) return undefined;
  const stores = nodes.filter(({ role }) => role === 'tikv');
  const isLedNear = ({ rules }: DataClass) => {
    const own = rules.filter((rule) => !isForTiflash(rule));
    const role = own.some((rule) => rule.role === 'leader') ? 'leader' : 'voter';
    const leading = stores.filter(({ domains }) => {
      const store = { ...blankStore, labels: [...domains].map(([key, value]) => ({ key, value })) };
      return own.some((rule) => rule.role === role && matchesConstraints(store, rule.labelConstraints));
    });
    return leading.length > 0 && leading.every(isNear);
  };
  return {
    place: new Map([...server.domains].filter(([key]) => rankOf(key) !== undefined && !isWithinZone(key))),
    areLeadersNear:
      nodes.some((node) => node.role === 'pd' && isNear(node)) &&
      classes.every((one) => one.share === 0 || isLedNear(one)),
  };
}
