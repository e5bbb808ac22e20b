/** Collects a finished simulation and its end state, from which the whole answer is built. */

import type { Description } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import { withStores } from '../../model/description/with-stores';
import { partNames } from '../../model/results/names';
import { stopsService } from '../../model/results/service';
import type { StoreState } from '../../model/results/simulation/store-result';
import type { Layout } from '../../simulator/pd/layout/regions';
import { togetherShare } from '../../simulator/pd/together';
import { silentState } from '../../simulator/simulation/heartbeats';
import type { Failure, Script } from '../../simulator/simulation/script/script';
import type { SimulationRun } from '../../simulator/simulation/simulation';
import type { Period, Progress } from '../../simulator/simulation/stage';
import { type Obstacle, obstaclesOf } from '../diagnosis/repair-obstacles';

export interface Ending extends SimulationRun {
  readonly script: Script;
  readonly layout: Layout;

  /** The cluster with the settings and the store states at the end. */
  readonly cluster: Description;
  readonly failures: readonly Failure[];
  /** The period with the least service, and the last period. */
  readonly worst: Period;
  readonly last: Period;
  /** The time at which the last failure ended. Undefined if a failure lasts, or if there was none. */
  readonly healsMs: number | undefined;
  /** The obstacles that keep PD from creating the missing copies. */
  readonly obstacles: readonly Obstacle[];
  /** For each unfinished operation, the obstacles that keep PD from emptying the stores that it scales in. */
  readonly stuck: ReadonlyMap<Progress, readonly Obstacle[]>;
  /** The fraction of Regions that ended up with two copies on one machine. */
  readonly together: number;
}

export function endingOf(run: SimulationRun, layout: Layout): Ending {
  const { stage, operations } = run;
  const { script, periods, faults, world, ledger, pd } = stage;
  const last = periods.at(-1);
  if (last === undefined) throw new Error('every play ends with a scene');
  const stores = pd.cluster.stores.map((one, place) => ({ ...one, state: stateOf(run, one, place) }));
  const cluster = withStores({ ...pd.cluster, nodes: last.members }, stores);
  const failed = faults.all.filter(({ isPlanned }) => !isPlanned);
  const isOver = failed.length > 0 && !faults.lacksBucket && failed.every(({ nodes }) => nodes.size === 0);
  const endsMs = [
    ...failed.flatMap(({ endedMs }) => [...endedMs.values()]),
    ...faults.bucketOutages.flatMap(({ toMs }) => toMs ?? []),
  ];
  const obstaclesFor = (regions: Layout['regions']) =>
    pd.hasMajority ? obstaclesOf(cluster, world, regions) : [];
  const leftOn = ({ operation, startsMs }: Progress) => {
    const places = startsMs === undefined ? [] : stage.storesOf(operation.leaves).map(({ place }) => place);
    return world.regions.filter(({ peers }) =>
      peers.some(({ storeId }) => places.includes(world.place(storeId))),
    );
  };
  return {
    ...run,
    script,
    layout,
    cluster,
    failures: failed.map(({ failure }) => failure),
    worst: periods.toSorted(worstFirst)[0] ?? last,
    last,
    healsMs: isOver ? Math.max(...endsMs) : undefined,
    obstacles: obstaclesFor(ledger.lacking()),
    stuck: new Map(
      operations.filter(({ endsMs }) => endsMs === undefined).map((one) => [one, obstaclesFor(leftOn(one))]),
    ),
    together: togetherShare(cluster, layout.regions, world.regions),
  };
}

/** Returns the readable names of the parts that a step's selector refers to. */
export function namesOf({ script }: Pick<Ending, 'script'>, selector: string): string[] {
  return partNames(selector, { among: script.cluster.nodes });
}

/** Returns the number of Regions in the cluster after all splits and merges. */
export function regionsAtEnd({ stage: { world } }: SimulationRun): number {
  return Math.round(world.totalWeight * world.weight);
}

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

function stateOf(
  { stage, horizonMs }: SimulationRun,
  { store, node }: DescribedStore,
  place: number,
): StoreState {
  const { world } = stage;
  const nodeState = world.now.stores[place]?.nodeState;
  if (nodeState === 'Removed') return 'Tombstone';
  if (nodeState === 'Removing')
    return world.peersOn(place) === 0 && stage.pd.hasMajority ? 'Tombstone' : 'Offline';
  if (world.isUp(store.id)) return 'Up';
  const silentMs = world.silentMs(store.id) + horizonMs - world.nowMs;
  const fault = stage.faults.lasting.findLast(({ nodes }) => nodes.has(node));
  return silentState(stage.pd.cluster, silentMs, node.role === 'tikv' ? fault?.failure : undefined);
}
