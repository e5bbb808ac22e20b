/** Runs PD's hot-region scheduler on the Regions that take a large part of the writes. */

import { type Loads, reportSeconds } from '../../engines/placement/schedulers/hot-region/dimension';
import { HotPeerCache, steadyFlow } from '../../engines/placement/schedulers/hot-region/hot-peer-cache';
import { firstHotRegionState, hotRegionFor } from '../../engines/placement/schedulers/hot-region/hot-region';
import { withEnd } from '../../engines/placement/schedulers/hot-region/pending';
import { run } from '../pd/patrol';
import type { Flows } from '../writes/flows';
import type { Piece } from '../writes/pieces';
import type { Process } from './event-queue';
import type { Stage } from './stage';
import type { WriteSteps } from './writing';

const reportMs = reportSeconds * 1000;

/**
 * The reports without a move after which the scheduler is done. At first PD needs 3 hot reports and 5 minutes of
 * history.
 */
const quiet = { atFirst: 9, later: 4 };

/** The limit on reports. A scheduler that still finds moves after so many is only swapping Regions. */
const reportsMost = 60;

const hotMost = 64;

/** Runs the scheduler whenever the writes or the stores have changed, until it finds no move. */
export function* levellingHotSpots(stage: Stage, steps: WriteSteps): Process {
  for (let seen = -1; ; ) {
    yield { until: () => steps.changes !== seen };
    yield stage.after(1);
    seen = steps.changes;
    stage.world.hotRegions = new Set();
    if (hotPieces(stage, steps.writes.flows).length > 0) yield* levelling(stage, steps);
  }
}

function* levelling(stage: Stage, steps: WriteSteps): Process {
  const { world, pd } = stage;
  const cache = new HotPeerCache();
  let state = firstHotRegionState;
  for (let reports = 0, left = quiet.atFirst; left > 0 && reports < reportsMost; reports++, left--) {
    const { flows } = steps.writes;
    const hot = hotPieces(stage, flows);
    if (flows === undefined || hot.length === 0) return;
    const { hotRegionCacheHitsThreshold, hotRegionScheduleLimit } = pd.cluster.view.config.schedule;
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
    const moves = pd.isWorking && pd.runs('hot-region') ? hotRegionScheduleLimit : 0;
    // The scheduler's history needs a sample every half minute.
    for (let half = 0; half < 2; half++) {
      pd.pace.open(stage.nowMs, stage.nowMs + reportMs / 2);
      world.renewLimits();
      const input = {
        view: world.now,
        // The view's clock is fixed, but this scheduler needs the real time.
        nowMs: stage.nowMs,
        choose: pd.choose,
        regionOf: (id: number) => world.regions[id - 1],
        flows: storeFlows(stage, flows, entryBytes),
        hotPeers,
      };
      for (const resource of ['write-leader', 'write-peer'] as const) {
        for (let move = 0; move < moves; move++) {
          const round = hotRegionFor(state, input, resource);
          state = round.state;
          if (round.operators.length === 0) break;
          for (const operator of round.operators) {
            const region = world.regions[operator.regionId - 1];
            const done = region && run(world, pd.pace, region, operator, 'region');
            const pendings = withEnd(
              state.pendings,
              operator.regionId,
              done?.toMs ?? stage.nowMs,
              done !== undefined,
            );
            state = { ...state, pendings };
            if (region !== undefined && done !== undefined) pd.record(region, done, false);
          }
          steps.advance();
          left = Math.max(left, quiet.later);
        }
      }
      yield stage.after(reportMs / 2);
    }
  }
}

/** Returns the single Regions that take over a tenth of a store's mean share of the writes, the busiest first. */
function hotPieces({ world }: Stage, flows: Flows | undefined): Piece[] {
  const least = (flows?.accepted ?? 0) / (10 * world.alive.length);
  return (flows?.pieces ?? [])
    .filter((piece) => piece.regions < 2 && rateOf(piece) > least)
    .sort((a, b) => rateOf(b) - rateOf(a))
    .slice(0, hotMost);
}

function rateOf({ inserts, updates }: Piece): number {
  return inserts + updates;
}

/** Converts a byte rate to PD's loads, assuming one request for each row. */
function loadsOf(bytes: number, entryBytes: number, ledBytes = bytes): Loads {
  return { byte: bytes, key: bytes / entryBytes, query: ledBytes / entryBytes };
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
