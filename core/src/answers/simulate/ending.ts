/** Collects the results and the end state of a finished simulation. The whole answer of `simulate` is built from them. */

import { once } from '../../base/collections/remembered';
import type { Description } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import { withStores } from '../../model/description/with-stores';
import { partNames } from '../../model/results/names';
import { stopsService } from '../../model/results/service';
import type { StoreState } from '../../model/results/simulation/store-result';
import type { RegionLayout } from '../../simulator/pd/layout/regions';
import { sameMachineShare } from '../../simulator/pd/same-machine';
import { silentState } from '../../simulator/simulation/heartbeats';
import type { Failure, Script } from '../../simulator/simulation/script/script';
import type { SimulationRun } from '../../simulator/simulation/simulation';
import type { OperationProgress, Period } from '../../simulator/simulation/stage';
import { type MissingCopyObstacle, missingCopyObstacles } from '../diagnosis/repair-obstacles';

export interface Ending extends SimulationRun {
  readonly script: Script;
  /** The simulated Regions and their stores at the start. */
  readonly layout: RegionLayout;

  /** The cluster with the settings and the store states at the end. */
  readonly described: Description;
  readonly failures: readonly Failure[];
  /** The period with the least service. A period is a span of time in which the state of the cluster does not change. */
  readonly worstPeriod: Period;
  readonly lastPeriod: Period;
  /** The time at which the last failure ended. Undefined if a failure lasts, or if there was none. */
  readonly healsMs: number | undefined;
  /** The obstacles that keep PD from creating the missing copies. */
  readonly obstacles: readonly MissingCopyObstacle[];
  /** For each unfinished operation, the obstacles that keep PD from emptying the stores being scaled in. */
  readonly obstaclesByOperation: ReadonlyMap<OperationProgress, readonly MissingCopyObstacle[]>;
  /** Returns the obstacles that keep PD from meeting the rules that an operation has put in force. */
  readonly unmetRules: () => readonly MissingCopyObstacle[];
  /** The fraction of Regions that ended up with two copies on one machine. */
  readonly sameMachineShare: number;
}

/** The maximum number of Regions to search for a placement rule that PD cannot meet. */
const maxCheckedRegions = 200;

export function endingOf(run: SimulationRun, layout: RegionLayout): Ending {
  const { stage, operations } = run;
  const { script, periods, faults, world, ledger, pd } = stage;
  const last = periods.at(-1);
  if (last === undefined) throw new Error('the simulation has no period');
  const stores = pd.described.stores.map((store, storeIndex) => ({
    ...store,
    state: finalStoreState(run, store, storeIndex),
  }));
  const described = withStores({ ...pd.described, nodes: last.members }, stores);
  // A fault is the simulator's record of a failure or of a planned restart. Its `nodes` are the nodes that are still
  // affected.
  const unplannedFaults = faults.all.filter(({ isPlanned }) => !isPlanned);
  const haveAllHealed =
    unplannedFaults.length > 0 &&
    !faults.isBucketDown &&
    unplannedFaults.every(({ nodes }) => nodes.size === 0);
  const healTimesMs = [
    ...unplannedFaults.flatMap(({ endedMs }) => [...endedMs.values()]),
    ...faults.bucketOutages.flatMap(({ toMs }) => toMs ?? []),
  ];
  const obstaclesFor = (regions: RegionLayout['regions']) =>
    pd.hasMajority ? missingCopyObstacles(described, world, regions) : [];
  // `operation.leaves` are the nodes that the operation scales in. They count only once it has started.
  const regionsOnLeavingStores = ({ operation, startsMs }: OperationProgress) => {
    const storeIndexes =
      startsMs === undefined ? [] : stage.storesOf(operation.leaves).map(({ storeIndex }) => storeIndex);
    return world.regions.filter(({ peers }) =>
      peers.some(({ storeId }) => storeIndexes.includes(world.storeIndex(storeId))),
    );
  };
  return {
    ...run,
    script,
    layout,
    described,
    failures: unplannedFaults.map(({ failure }) => failure),
    worstPeriod: periods.toSorted(worstFirst)[0] ?? last,
    lastPeriod: last,
    healsMs: haveAllHealed ? Math.max(...healTimesMs) : undefined,
    obstacles: obstaclesFor(ledger.lacking()),
    obstaclesByOperation: new Map(
      operations
        .filter(({ endsMs }) => endsMs === undefined)
        .map((progress) => [progress, obstaclesFor(regionsOnLeavingStores(progress))]),
    ),
    unmetRules: once(() =>
      operations.some(({ operation }) => operation.settings !== undefined)
        ? missingCopyObstacles(described, world, world.regions, maxCheckedRegions)
        : [],
    ),
    sameMachineShare: sameMachineShare(described, layout.regions, world.regions),
  };
}

/** Returns the readable names of the failure domains or nodes that a step's selector, such as `zone=z1`, refers to. */
export function selectorNames({ script }: Pick<Ending, 'script'>, selector: string): string[] {
  return partNames(selector, { among: script.described.nodes });
}

/** Returns the number of Regions in the cluster after all splits and merges. */
export function regionsAtEnd({ stage: { world } }: SimulationRun): number {
  // The unit of `totalWeight` is one simulated Region at the start, which stands for `weight` real Regions.
  return Math.round(world.totalWeight * world.weight);
}

/** Orders periods by lost data, then stopped service, lost quorums, failed domains and missing copies. */
function worstFirst(a: Period, b: Period): number {
  const stops = ({ service }: Period) => Number(stopsService(service));
  return (
    b.lost - a.lost ||
    stops(b) - stops(a) ||
    b.noQuorum - a.noQuorum ||
    b.domains.length - a.domains.length ||
    b.degraded - a.degraded
  );
}

/** Returns the state that PD shows for a store at `horizonMs`, the end of the simulated time. */
function finalStoreState(
  { stage, horizonMs }: SimulationRun,
  { store, node }: DescribedStore,
  storeIndex: number,
): StoreState {
  const { world } = stage;
  const nodeState = world.now.stores[storeIndex]?.nodeState;
  if (nodeState === 'Removed') return 'Tombstone';
  if (nodeState === 'Removing')
    return world.peersOn(storeIndex) === 0 && stage.pd.hasMajority ? 'Tombstone' : 'Offline';
  if (world.isUp(store.id)) return 'Up';
  // The simulation may stop before `horizonMs`, and the store stays silent for the remaining time.
  const silentMs = world.silentMs(store.id) + horizonMs - world.nowMs;
  const fault = stage.faults.active.findLast(({ nodes }) => nodes.has(node));
  return silentState(stage.pd.described, silentMs, node.role === 'tikv' ? fault?.failure : undefined);
}
