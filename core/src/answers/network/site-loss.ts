/** Finds the loss of one site after which the application waits longest. */

import { remembered } from '../../base/collections/remembered';
import type { Description } from '../../model/description/describe';
import { toFailureDomain } from '../../model/description/failures/levels';
import { nodesByRole } from '../../model/description/failures/nodes-by-role';
import { type Network, withNodesDown } from '../../model/network/network';
import { nodesAt, type Site } from '../../model/network/sites';
import { isServing, meanWaitsOf, type Waits } from '../../model/network/waits';
import type { LeadersResult } from '../../model/results/network/network-result';
import { breachesBeforeRepair, isOutage } from '../conditions/breaches';
import { afterLoss } from '../judge/after-loss';
import { modelsToJudge } from '../judge/losses';

/** The application's mean waits while a site is down, before any repair. */
export interface SiteLoss extends Waits {
  readonly site: Site;
}

/** Returns the sites whose loss the judge does not find to stop service, each with the ids of its nodes. */
export const survivedSites = remembered((described: Description) => {
  const { sites } = described.network;
  const models = sites.all.length > 1 ? modelsToJudge(described, 'formulas') : undefined;
  if (models === undefined) return [];
  const byRole = nodesByRole(described.nodes);
  return sites.all.flatMap((site) => {
    const nodes = nodesAt(described.nodes, sites, site);
    const path = [...site.path].map((label) => label.join('=')).join('/');
    const after = afterLoss(models, [toFailureDomain(byRole, { path, nodes, possibleNodes: [] })]);
    return nodes.every(({ isDown }) => isDown) || breachesBeforeRepair(described, after).some(isOutage)
      ? []
      : { site, ids: new Set(nodes.map(({ id }) => id)) };
  });
});

/**
 * Returns the longest waits after the loss of one site that service survives, or undefined if it survives none. The
 * write decides. `network` may be the cluster's network with other leaders.
 */
export function worstSiteLoss(
  described: Description,
  network: Network = described.network,
): SiteLoss | undefined {
  return survivedSites(described)
    .flatMap(({ site, ids }) => {
      const left = withNodesDown(network, ids);
      return isServing(left) ? { site, ...meanWaitsOf(left) } : [];
    })
    .sort((a, b) => b.writeMs - a.writeMs)[0];
}

/** Returns a loss as the JSON has it. */
export function lossResult(loss: SiteLoss | undefined): LeadersResult['afterLoss'] {
  return loss ? { ...loss, site: loss.site.name } : null;
}
