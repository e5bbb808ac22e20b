/** Builds the advice of `simulate`: what to do next in the state in which a simulation ends. */

import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { repairDelayMs } from '../../model/description/failures/repair-delay';
import { isBucket } from '../../model/results/bucket';
import type { NextStep } from '../../model/results/next-step';
import { nodesIn } from '../../simulator/simulation/script/script';
import { shellWord } from '../actions/shell';
import { lowSpaceObstacles, obstaclesOfBlockedRegion } from '../diagnosis/advice/obstacle';
import { nextStepsFrom } from '../diagnosis/advice/reached';
import type { ClusterTrouble, TroubleObstacle } from '../diagnosis/advice/trouble';
import { nodesThatCanStayDown } from '../judge/losses';
import { tiflashDuring } from './after-simulation';
import { type Ending, regionsAtEnd } from './ending';
import { growthLimit, isLimitReached } from './growth';
import { dividesMajority, withCutSteps } from './network/next';
import { needsRecovery } from './outage';
import { recoveredOf } from './recovery';

const sizeStepTitle = tr('Find out how many stores the growth needs, and when.');

export function nextStepsOf(ending: Ending): readonly Unrendered<NextStep>[] {
  const { described, script, lastPeriod, obstacles, obstaclesByOperation } = ending;
  // The fractions of Regions that an unsafe recovery gave a leader by force, or recreated empty.
  const { forced = 0, emptied = 0 } = recoveredOf(ending) ?? {};
  const allObstacles = [...obstacles, ...[...obstaclesByOperation.values()].flat()];
  // Reset each down store to its state from before the simulation. Otherwise `nextStepsFrom` would assume that a dump
  // shows the store as down. The simulated failures are passed separately, in `domains`.
  const stores = described.stores.map((store, storeIndex) =>
    store.state === 'Down' || store.state === 'Disconnected'
      ? (script.described.stores[storeIndex] ?? store)
      : store,
  );
  const lowStoreIds = storesLowOnSpace(ending);
  // If nothing is down and the plan's own writes fill the stores, the advice is to run `size`, not to handle an
  // incident.
  const isGrowth =
    lowStoreIds.length > 0 && script.writing?.isPlanned === true && lastPeriod.domains.length === 0;
  const forNodes = nextStepsFrom({
    described: { ...described, stores },
    domains: lastPeriod.domains.map((domain) => ({
      ...domain,
      nodes: domain.nodes.filter((node) => lastPeriod.members.includes(node)),
    })),
    service: lastPeriod.service,
    canFallBackToTikv: canFallBackToTikv(ending),
    noQuorumShare: lastPeriod.noQuorum,
    // The failed nodes that need not come back to restore all quorums. This is computed from the initial placement, so
    // it is valid only for a script of one step: between steps, PD may move copies.
    canStayDown:
      lastPeriod.noQuorum > 0 && script.steps.length === 1
        ? nodesThatCanStayDown(script.start, lastPeriod.domains)
        : [],
    noCopyShare: lastPeriod.lost,
    // The fraction of Regions that PD cannot repair.
    missingCopyShare: obstacles.reduce((sum, { regions }) => sum + regions, 0) / regionsAtEnd(ending),
    obstacles: [
      ...allObstacles.flatMap(({ blockedNeed }) => obstaclesOfBlockedRegion(described, blockedNeed)),
      ...lastingFaultObstacles(ending),
      ...(isGrowth || lowStoreIds.length === 0 ? [] : lowSpaceObstacles(described, lowStoreIds)),
    ],
    ended:
      lastPeriod.domains.length === 0 && ending.healsMs !== undefined
        ? { domains: ending.worstPeriod.domains, forMs: ending.stage.faults.longestMs }
        : undefined,
    hindsight: {
      ...hindsightOf(ending),
      isRecovered: forced + emptied > 0,
      hasLostDisks: needsRecovery(ending, lastPeriod),
      isDivided: dividesMajority(ending),
    },
  });
  const steps = withCutSteps(ending, forNodes);
  return isGrowth || isLimitReached(growthLimit(ending), ending) ? [...steps, sizeStep(ending)] : steps;
}

/**
 * Returns true if queries fail because TiDB cannot reach TiFlash. TiDB does not fall back after an error that a live
 * node reports, as when S3 or a Write Node is lost. Source: pingcap/tidb, ErrTiFlashServerTimeout in conn.go.
 */
function canFallBackToTikv({ described, lastPeriod }: Ending): boolean {
  const { domains } = lastPeriod;
  return (
    tiflashDuring(described, lastPeriod) === 'fails' &&
    !domains.some(isBucket) &&
    !nodesIn(domains).some(({ tiflashMode }) => tiflashMode === 'write')
  );
}

/** Returns an obstacle for each full disk, partition, hang and slow disk that lasts until the end. */
function lastingFaultObstacles({ stage, described }: Ending): TroubleObstacle[] {
  return stage.faults.active.flatMap(({ failure: { how, cut }, nodes }): TroubleObstacle[] => {
    const affectedStores = stage.storesOf(nodes);
    const stores = affectedStores.map(({ node }) => node.id);
    if (how.kind === 'fullDisk')
      return [{ reason: 'disk-full', stores }, ...lowSpaceObstacles(described, stores)];
    if (cut !== undefined) return [];
    if (how.kind === 'partition') return [{ reason: 'cut-off', stores: [...nodes].map(({ id }) => id) }];
    if (how.kind === 'hang' && stores.length > 0) return [{ reason: 'hanging', stores }];
    if (how.kind !== 'slowDisk') return [];
    return [
      {
        reason: affectedStores.some(({ storeIndex }) => stage.world.leadersOn(storeIndex) > 0)
          ? 'slow-leaders'
          : 'slow-store',
        stores,
      },
    ];
  });
}

/** Returns the stores that the writes push past `low-space-ratio` or into their reserve. */
function storesLowOnSpace({ stage: { writing, world }, described }: Ending): string[] {
  // `offered` is the total of the bytes that the applications tried to write.
  if (writing === undefined || writing.writes.record.offered === 0) return [];
  return described.stores.flatMap(({ node }, storeIndex) =>
    (world.isFull(storeIndex) || writing.fullNodes.has(node)) && world.alive[storeIndex] ? node.id : [],
  );
}

function sizeStep({ described, horizonMs }: Ending): Unrendered<NextStep> {
  const days = Math.ceil(horizonMs / 86_400_000);
  return {
    title: message(sizeStepTitle),
    commands: [`regionwise size ${shellWord(described.path)} --horizon ${days}d`],
  };
}

/**
 * Returns the problems that better planning could have avoided, or nothing while a failure lasts. `together` lists the
 * stores that broke quorums by being down at the same time. `away` is set if stores were down for so long that PD
 * rebuilt their copies.
 */
function hindsightOf({
  described,
  stage,
  worstPeriod,
  healsMs,
}: Ending): Pick<ClusterTrouble, 'away' | 'together'> {
  if (healsMs === undefined) return {};
  const stores = nodesIn(worstPeriod.domains).flatMap(({ id, role }) => (role === 'tikv' ? [id] : []));
  const away = { forMs: stage.faults.longestMs, downMs: repairDelayMs(described) };
  return {
    together: worstPeriod.noQuorum > 0 ? stores : [],
    // PD also adds the replicas that were missing before, however short the stop is.
    ...(stage.ledger.repairs.length > 0 && away.forMs >= away.downMs && { away: { ...away, stores } }),
  };
}
