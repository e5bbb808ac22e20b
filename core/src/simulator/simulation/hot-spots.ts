/**
 * Runs PD's hot-region scheduler on the Regions that take a large part of the writes. The scheduler learns their rates
 * from reports, which the leaders send at a fixed interval.
 */

import { type Loads, reportSeconds } from '../../engines/placement/schedulers/hot-region/dimension';
import { HotPeerCache, steadyFlow } from '../../engines/placement/schedulers/hot-region/hot-peer-cache';
import {
  initialHotRegionState,
  runHotRegionRound,
} from '../../engines/placement/schedulers/hot-region/hot-region';
import { withMoveEnded } from '../../engines/placement/schedulers/hot-region/pending';
import { runOperator } from '../pd/patrol';
import type { Flows } from '../writes/flows';
import type { SimulatedRegion } from '../writes/pieces';
import type { SimulatedProcess } from './event-queue';
import type { Stage } from './stage';
import type { WriteSteps } from './writing';

const reportMs = reportSeconds * 1000;

/**
 * The scheduler stops after this many reports without a move. The limit is higher at first, because PD needs 3 hot
 * reports and 5 minutes of history before its first move.
 */
const quietReports = { atFirst: 9, later: 4 };

/** The maximum number of reports. A scheduler that still finds moves by then is only moving Regions back and forth. */
const maxReports = 60;

/** The maximum number of Regions that are reported as hot. */
const maxHotRegions = 64;

/** Runs the scheduler whenever the writes or the stores have changed, until it finds no move. */
export function* levellingHotSpots(stage: Stage, steps: WriteSteps): SimulatedProcess {
  for (let seenChanges = -1; ; ) {
    yield { until: () => steps.changes !== seenChanges };
    yield stage.after(1);
    seenChanges = steps.changes;
    stage.world.hotRegions = new Set();
    if (hotPieces(stage, steps.writes.flows).length > 0) yield* levelling(stage, steps);
  }
}

/** Sends reports and applies the scheduler's moves, until several reports in a row lead to no move. */
function* levelling(stage: Stage, steps: WriteSteps): SimulatedProcess {
  const { world, pd } = stage;
  const cache = new HotPeerCache();
  let state = initialHotRegionState;
  for (
    let reports = 0, reportsLeft = quietReports.atFirst;
    reportsLeft > 0 && reports < maxReports;
    reports++, reportsLeft--
  ) {
    const { flows } = steps.writes;
    const hot = hotPieces(stage, flows);
    if (flows === undefined || hot.length === 0) return;
    const { hotRegionCacheHitsThreshold, hotRegionScheduleLimit } = pd.described.view.config.schedule;
    for (const piece of hot) {
      const region = world.regions[piece.id - 1];
      const flow = steadyFlow(loadsOf(rateOf(piece), piece.range.part.entryBytes), reportSeconds);
      if (region?.leader)
        cache.report(
          region,
          region.peers.map(({ storeId }) => storeId),
          flow,
          stage.nowMs,
        );
    }
    world.hotRegions = cache.hotRegions(hotRegionCacheHitsThreshold);
    const hotPeers = cache.hotPeers(hotRegionCacheHitsThreshold);
    const entryBytes = hot[0]?.range.part.entryBytes ?? 1;
    const maxMoves = pd.isWorking && pd.runsScheduler('hot-region') ? hotRegionScheduleLimit : 0;
    // The scheduler's history needs an entry every half minute, so it runs twice for each report.
    for (let half = 0; half < 2; half++) {
      pd.pace.open(stage.nowMs, stage.nowMs + reportMs / 2);
      world.renewLimits();
      const input = {
        view: world.now,
        // The clock of PD's view stands still, but this scheduler needs the simulation's time.
        nowMs: stage.nowMs,
        choose: pd.choose,
        regionOf: (id: number) => world.regions[id - 1],
        flows: storeFlows(stage, flows, entryBytes),
        hotPeers,
      };
      for (const resource of ['write-leader', 'write-peer'] as const) {
        for (let move = 0; move < maxMoves; move++) {
          const round = runHotRegionRound(state, input, resource);
          state = round.state;
          if (round.operators.length === 0) break;
          for (const operator of round.operators) {
            const region = world.regions[operator.regionId - 1];
            const applied = region && runOperator(world, pd.pace, region, operator, 'region');
            const pendings = withMoveEnded(
              state.pendings,
              operator.regionId,
              applied?.toMs ?? stage.nowMs,
              applied !== undefined,
            );
            state = { ...state, pendings };
            if (region !== undefined && applied !== undefined) pd.record(region, applied, false);
          }
          steps.advance();
          reportsLeft = Math.max(reportsLeft, quietReports.later);
        }
      }
      yield stage.after(reportMs / 2);
    }
  }
}

/**
 * Returns the hot pieces, busiest first. A piece is hot if it is a single Region, and its write rate exceeds a tenth of
 * an average store's.
 */
function hotPieces({ world }: Stage, flows: Flows | undefined): SimulatedRegion[] {
  const minRate = (flows?.accepted ?? 0) / (10 * world.alive.length);
  return (flows?.pieces ?? [])
    .filter((piece) => piece.regions < 2 && rateOf(piece) > minRate)
    .sort((a, b) => rateOf(b) - rateOf(a))
    .slice(0, maxHotRegions);
}

function rateOf({ inserts, updates }: SimulatedRegion): number {
  return inserts + updates;
}

/** Converts a byte rate to PD's loads, assuming one request for each row. */
function loadsOf(bytes: number, entryBytes: number, leaderBytes = bytes): Loads {
  return { byte: bytes, key: bytes / entryBytes, query: leaderBytes / entryBytes };
}

/** Returns each store's loads. A store counts the bytes and keys of all its peers, and the requests of its leaders. */
function storeFlows({ world }: Stage, { copies, leads }: Flows, entryBytes: number): Map<number, Loads> {
  return new Map(
    world.now.stores.flatMap(({ id, nodeState }, storeIndex) => {
      const write = loadsOf(copies[storeIndex] ?? 0, entryBytes, leads[storeIndex] ?? 0);
      return world.isUp(id) && nodeState !== 'Removed' ? [[id, write] as const] : [];
    }),
  );
}
