/** Converts the state of a cluster into advice. Supposed failures, simulations and dumps all use this one path. */

import type { Unrendered } from '../../../base/messages/rendered';
import { labelValue } from '../../../engines/placement/store/label';
import { isDisconnected } from '../../../engines/placement/store/state';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import type { Node } from '../../../model/description/nodes';
import { holdsRegions } from '../../../model/description/stores';
import type { NextStep } from '../../../model/results/next-step';
import type { Service } from '../../../model/results/service';
import { nextSteps } from './next-steps';
import { siteRules } from './site-rules';
import { subjectOf } from './subject';
import type { Trouble, TroubledStore, TroubleObstacle } from './trouble';
import { failedStores, silentStores } from './trouble';
import { wideDomains } from './whole-domains';

/** The state that a cluster has reached. Fractions are 0..1, as in `Trouble`. */
export interface Reached extends Pick<Trouble, 'noQuorum' | 'lost' | 'missing' | 'obstacles'> {
  readonly cluster: Description;
  /** The failure domains that failed. */
  readonly domains: readonly FailedDomain[];
  readonly service: Pick<Service, 'pd' | 'tidb' | 'tidbUnknown'>;
  /** What could have been avoided if everything that failed is back, and whether a recovery has run. */
  readonly hindsight?: Pick<Trouble, 'away' | 'together' | 'isRecovered'>;
  /** PD's ids of stores that have left the cluster and still hold voters. */
  readonly removed?: readonly number[];
  /** Failed nodes that can stay down while all Regions regain a quorum, as `canStayDown` gives them. */
  readonly canStayDown?: readonly Node[];
  /** PD's ids of the stores that the question is about. The default is all stores. */
  readonly about?: ReadonlySet<number>;
}

export function stepsFrom(reached: Reached): readonly Unrendered<NextStep>[] {
  return nextSteps(troubleOf(reached));
}

export function troubleOf(reached: Reached): Trouble {
  const { cluster, domains, service, noQuorum, lost, missing, obstacles, removed = [] } = reached;
  // A recovery must name every lost store, whichever stores the question is about.
  const stores: readonly TroubledStore[] = [
    ...unwell(noQuorum > 0 ? { cluster, domains } : reached),
    ...removed.map((id) => ({ address: `store ${id}`, id, state: 'Down' as const, isRemoved: true })),
  ];
  return {
    ...subjectOf(cluster, domains),
    ...reached.hindsight,
    ...whatIsLeft(reached),
    wideDomains: wideDomains(domains),
    pd: service.pd,
    tidbLost: service.tidb === 0 && service.tidbUnknown === undefined,
    stores,
    noQuorum,
    notForQuorum: [
      ...cluster.nodes.filter(({ role }) => role === 'tiflash'),
      ...(reached.canStayDown ?? []),
    ].map(({ id }) => id),
    lost,
    missing,
    obstacles: obstacles.map((obstacle) => furtherStore(cluster, stores, obstacle)),
  };
}

function whatIsLeft({
  cluster,
  domains,
  noQuorum,
  hindsight,
}: Reached): Pick<Trouble, 'liveNodes' | 'deadNodes' | 'siteRules' | 'isDrSiteLost'> {
  const silent = silentStores({ stores: unwell({ cluster, domains }) });
  const gone = new Set([
    ...domains.flatMap(({ nodes }) => nodes).map(({ id }) => id),
    ...cluster.nodes.flatMap((node) => (node.isDown && !holdsRegions(node) ? node.id : [])),
    ...silent.map(({ address }) => address),
  ]);
  const left = new Set(
    cluster.stores.flatMap(({ node, state, isListed }) =>
      state === 'Tombstone' || (!isListed && gone.has(node.id)) ? node : [],
    ),
  );
  const nodes = cluster.nodes.filter((node) => !left.has(node));
  const tikv = cluster.stores.flatMap(({ node, store }) =>
    node.role === 'tikv' && !gone.has(node.id) && !left.has(node) ? store : [],
  );
  const label = cluster.requests.drAutoSync?.labelKey;
  return {
    liveNodes: nodes.filter(({ id }) => !gone.has(id)),
    deadNodes: nodes.filter(({ id }) => gone.has(id)),
    siteRules: noQuorum > 0 || hindsight?.isRecovered ? siteRules(cluster.rules, tikv) : undefined,
    isDrSiteLost: label !== undefined && new Set(tikv.map((store) => labelValue(store, label))).size === 1,
  };
}

/** Returns the stores that failed, and the stores that a dump shows as down or leaving. */
function unwell({
  cluster,
  domains,
  about,
}: Pick<Reached, 'cluster' | 'domains' | 'about'>): readonly TroubledStore[] {
  const gone = new Set(domains.flatMap(({ nodes }) => nodes));
  const { nowMs } = cluster.view;
  return cluster.stores.flatMap(({ node, store, state, hasPdId, isListed }): TroubledStore[] => {
    const now = gone.has(node) ? 'Down' : state;
    if (now === 'Up' || now === 'Tombstone' || about?.has(store.id) === false) return [];
    return [
      {
        address: node.id,
        state: now,
        // An id that did not come from PD would identify a different store.
        ...(hasPdId ? { id: store.id } : {}),
        ...(now === 'Offline' && isDisconnected(store, nowMs) ? { isSilent: true } : {}),
        ...(isListed ? {} : { isForgotten: true }),
        ...(state === 'Down' && hasPdId && store.regionCount === 0 ? { isEmptied: true } : {}),
      },
    ];
  });
}

/** Refines `too-few-stores` by its cause: a store is leaving, or TiDB Operator has no Node for its failover Pod. */
function furtherStore(
  { failoverPods, stores: all }: Description,
  unwellStores: readonly TroubledStore[],
  obstacle: TroubleObstacle,
): TroubleObstacle {
  if (obstacle.reason !== 'too-few-stores') return obstacle;
  const { tiflash } = obstacle;
  const role = tiflash === undefined ? 'tikv' : 'tiflash';
  const alike = new Set(all.flatMap(({ node }) => (node.role === role ? [node.id] : [])));
  const stores = unwellStores.filter(({ address }) => alike.has(address));
  const failed = failedStores({ stores }).map(({ address }) => address);
  if (failed.length > 0) {
    const isReplaced = tiflash === undefined && failed.length <= failoverPods;
    return isReplaced ? { reason: 'failover-room', stores: failed } : obstacle;
  }
  const leaving = stores.map(({ address }) => address);
  return leaving.length === 0 ? obstacle : { ...obstacle, reason: 'removing-stuck', stores: leaving };
}
