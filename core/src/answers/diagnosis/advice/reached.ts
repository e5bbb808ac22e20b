/**
 * Converts the state of a cluster into a `ClusterTrouble`, from which the next steps for the user are derived.
 * Hypothetical failures, simulations and dumps all go through this module.
 */

import type { Unrendered } from '../../../base/messages/rendered';
import { labelValue } from '../../../engines/placement/store/label';
import { isDisconnected } from '../../../engines/placement/store/state';
import { volumeKindsByPod } from '../../../input/formats/operator/volume-kind';
import { overflowedZoneOf } from '../../../model/capacity/losses/overflowed-zone';
import { absentNodes, isCountedEmpty } from '../../../model/description/absent-nodes';
import type { Description } from '../../../model/description/describe';
import { asLikely, type FailedDomain } from '../../../model/description/failures/failed-domain';
import { storeFailoverOf } from '../../../model/description/failures/lost-nodes';
import { serviceWithout } from '../../../model/description/failures/service';
import { zonesOf } from '../../../model/description/failures/zones';
import type { Node } from '../../../model/description/nodes';
import { holdsRegions } from '../../../model/description/stores';
import { reportedFullStores } from '../../../model/disks/fills';
import type { NextStep } from '../../../model/results/next-step';
import type { Service } from '../../../model/results/service';
import { survivingPdMember } from './cases/pd-rebuild';
import { commandTargetOf } from './command-target';
import { nextSteps } from './next-steps';
import { podTroubleOf, podVariablesOf } from './pod-trouble';
import { siteRules } from './site-rules';
import type { ClusterTrouble, TroubledStore, TroubleObstacle } from './trouble';
import { failedStores, silentStores } from './trouble';
import { wideDomains } from './whole-domains';

/**
 * The state that a cluster has reached. Each inherited `…Share` is a fraction (0..1) of all Regions. `obstacles` says
 * what blocks their repair.
 */
export interface ReachedState
  extends Pick<
    ClusterTrouble,
    'noQuorumShare' | 'noCopyShare' | 'missingCopyShare' | 'obstacles' | 'canFallBackToTikv'
  > {
  readonly described: Description;
  /** The failure domains that failed. */
  readonly domains: readonly FailedDomain[];
  readonly service: Pick<Service, 'pd' | 'tidb' | 'tidbUnknown'>;
  /**
   * What a simulation knows afterwards: whether stores were absent for too long (`away`) or at the same time
   * (`together`), whether an unsafe recovery has run, whether disks are lost, and whether a link divides a majority.
   */
  readonly hindsight?: Pick<
    ClusterTrouble,
    'away' | 'together' | 'isRecovered' | 'hasLostDisks' | 'isDivided'
  >;
  /** A simulated failure that has ended, with its duration. */
  readonly ended?: { readonly domains: readonly FailedDomain[]; readonly forMs: number } | undefined;
  /** PD's ids of stores that have left the cluster and still hold voters. */
  readonly removed?: readonly number[];
  /** Failed nodes that can stay down while all Regions regain a quorum. */
  readonly canStayDown?: readonly Node[];
  /** PD's ids of the stores that the user asks about. The default is all stores. */
  readonly about?: ReadonlySet<number>;
}

export function nextStepsFrom(reached: ReachedState): readonly Unrendered<NextStep>[] {
  return nextSteps(clusterTroubleOf(reached));
}

export function clusterTroubleOf(reached: ReachedState): ClusterTrouble {
  const {
    described,
    domains,
    service,
    noQuorumShare,
    noCopyShare,
    missingCopyShare,
    obstacles,
    removed = [],
    ended,
  } = reached;
  // If Regions have no quorum, `about` is dropped, because a recovery must name every lost store.
  const stores: readonly TroubledStore[] = [
    ...troubledStores(noQuorumShare > 0 ? { described, domains } : reached),
    ...removed.map((id) => ({ address: `store ${id}`, id, state: 'Down' as const, isRemoved: true })),
  ];
  const target = commandTargetOf(described, domains);
  return {
    ...target,
    pods: podTroubleOf(described, ended?.domains ?? domains, ended?.forMs),
    podVariables: podVariablesOf(
      described,
      domains,
      service.pd === 'lost' ? survivingPdMember(target) : target.pdAddress,
    ),
    ...reached.hindsight,
    ...survivorsOf(reached),
    volumes: volumeKindsByPod(described.demand.subject.cluster),
    wideDomains: wideDomains(domains),
    zonesOf: (addresses) =>
      zonesOf(
        described,
        described.nodes.filter(({ id }) => addresses.includes(id)),
      ),
    pd: service.pd,
    ...(domains.some(({ likely }) => likely) && {
      likelyPd: serviceWithout(described, domains.map(asLikely)).pd,
    }),
    canFallBackToTikv: reached.canFallBackToTikv,
    tidbLost: service.tidb === 0 && service.tidbUnknown === undefined,
    stores,
    fullStores: fullStoresOf(described, stores),
    noQuorumShare,
    notForQuorum: [
      ...described.nodes.filter(({ role }) => role === 'tiflash'),
      ...(reached.canStayDown ?? []),
    ].map(({ id }) => id),
    noCopyShare,
    missingCopyShare,
    obstacles: obstacles.flatMap((obstacle) => refineStoreShortage(reached, stores, obstacle)),
  };
}

function fullStoresOf(described: Description, troubled: readonly TroubledStore[]): string[] {
  const full = reportedFullStores(described).filter(({ id }) =>
    troubled.every(({ address, isEmptied }) => address !== id || !isEmptied),
  );
  const isDown = (node: Node) =>
    absentNodes(described).silent.has(node) && troubled.some(({ address }) => address === node.id);
  return full.some(isDown) ? full.map(({ id }) => id) : [];
}

/**
 * Returns the live and the dead nodes. If a whole data centre is lost, also returns the consequences for the placement
 * rules and for DR auto-sync.
 */
function survivorsOf({
  described,
  domains,
  noQuorumShare,
  hindsight,
}: ReachedState): Pick<ClusterTrouble, 'liveNodes' | 'deadNodes' | 'siteRules' | 'isDrSiteLost'> {
  const silent = silentStores({ stores: troubledStores({ described, domains }) });
  const unreachableIds = new Set([
    ...domains.flatMap(({ nodes }) => nodes).map(({ id }) => id),
    ...described.nodes.flatMap((node) => (node.isDown && !holdsRegions(node) ? node.id : [])),
    ...silent.map(({ address }) => address),
  ]);
  // `isListed` is false for a store that is known to PD but missing from the topology.
  const removedNodes = new Set(
    described.stores.flatMap(({ node, state, isListed }) =>
      state === 'Tombstone' || (!isListed && unreachableIds.has(node.id)) ? node : [],
    ),
  );
  const nodes = described.nodes.filter((node) => !removedNodes.has(node));
  const liveTikv = described.stores.flatMap(({ node, store }) =>
    node.role === 'tikv' && !unreachableIds.has(node.id) && !removedNodes.has(node) ? store : [],
  );
  const drLabelKey = described.requests.drAutoSync?.labelKey;
  return {
    liveNodes: nodes.filter(({ id }) => !unreachableIds.has(id)),
    deadNodes: nodes.filter(({ id }) => unreachableIds.has(id)),
    siteRules: noQuorumShare > 0 || hindsight?.isRecovered ? siteRules(described.rules, liveTikv) : undefined,
    isDrSiteLost:
      drLabelKey !== undefined && new Set(liveTikv.map((store) => labelValue(store, drLabelKey))).size === 1,
  };
}

/** Returns the stores that failed, and the stores that a dump shows as down or leaving. */
function troubledStores({
  described,
  domains,
  about,
}: Pick<ReachedState, 'described' | 'domains' | 'about'>): readonly TroubledStore[] {
  const failedNodes = new Set(domains.flatMap(({ nodes }) => nodes));
  const { nowMs } = described.view;
  return described.stores.flatMap((describedStore): TroubledStore[] => {
    const { node, store, state, hasPdId, isListed } = describedStore;
    const currentState = failedNodes.has(node) ? 'Down' : state;
    if (currentState === 'Up' || currentState === 'Tombstone' || about?.has(store.id) === false) return [];
    return [
      {
        address: node.id,
        state: currentState,
        // Without a dump the id is made up, and in a command it could name a different store.
        ...(hasPdId ? { id: store.id } : {}),
        ...(currentState === 'Offline' && isDisconnected(store, nowMs) ? { isSilent: true } : {}),
        ...(isListed ? {} : { isForgotten: true }),
        ...(state === 'Down' &&
        isCountedEmpty(described, describedStore) &&
        !overflowedZoneOf(described)?.nodes.includes(node)
          ? { isEmptied: true }
          : {}),
      },
    ];
  });
}

/**
 * Replaces the obstacle `too-few-stores` with a more specific one: a store is leaving, or there is no Kubernetes Node
 * for a failover Pod.
 */
function refineStoreShortage(
  { described, domains }: ReachedState,
  unwellStores: readonly TroubledStore[],
  obstacle: TroubleObstacle,
): TroubleObstacle | [] {
  if (obstacle.reason !== 'too-few-stores') return obstacle;
  const { tiflash } = obstacle;
  const role = tiflash === undefined ? 'tikv' : 'tiflash';
  const idsOfRole = new Set(described.stores.flatMap(({ node }) => (node.role === role ? [node.id] : [])));
  const stores = unwellStores.filter(({ address }) => idsOfRole.has(address));
  const failed = failedStores({ stores }).map(({ address }) => address);
  if (failed.length > 0) {
    const failover = tiflash === undefined && storeFailoverOf(described, domains, failed.length);
    // The advice on scheduling says what Pending failover Pods need.
    if (failover === 'pending') return [];
    return failover ? { reason: 'failover-room', stores: failed } : obstacle;
  }
  const leaving = stores.map(({ address }) => address);
  return leaving.length === 0 ? obstacle : { ...obstacle, reason: 'removing-stuck', stores: leaving };
}
