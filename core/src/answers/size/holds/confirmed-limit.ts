/**
 * Lowers the limit on the data until the judge finds that each repair ends. The formulas let every disk fill up. But a
 * large disk that already has a replica of most Regions cannot take the last ones, so a part of it stays empty.
 */

import { toEnd } from '../../../base/steps';
import { mib } from '../../../base/units/factors';
import { clusterView } from '../../../engines/placement/model/cluster-view';
import { fleetInService } from '../../../model/capacity/in-service';
import { situationBehind } from '../../../model/capacity/judge';
import { disksIn, hasUnequalDisks } from '../../../model/capacity/limit/tikv-disks';
import { withColocatedBytes } from '../../../model/description/colocated';
import { dataOf } from '../../../model/description/data';
import type { Description } from '../../../model/description/describe';
import { storeDisks } from '../../../model/description/store-disks';
import { filledStoreFigures, plannedFill, storesOnSameDisk } from '../../../model/description/stores';
import type { Demand } from '../../../model/sizing/demand';
import { lazyInterval } from '../../../model/sizing/intervals';
import { repairAfter } from '../../judge/after-loss';
import { findingWantedExamples, modelsToJudge } from '../../judge/losses';
import type { FoundLimit } from './limit-search';

/** The search ends within this fraction of the limit. The sample of Regions is no more exact. */
const precision = 0.015;

/**
 * Returns `found`, or a lower limit if PD's checkers cannot finish a repair there. `floor` gives the data at which no
 * disk fills in a repair, in bytes.
 */
export function confirmedLimit(
  cluster: Description,
  found: FoundLimit,
  demandAt: (bytes: number) => Demand,
  floor: () => number,
): FoundLimit {
  if (!mayLeaveRoomUnused(cluster, found)) return found;
  const { most } = found.limit;
  let exceeds = most.mid * (1 - precision);
  if (endsEachRepair(withDemand(cluster, demandAt(exceeds)))) return found;
  let fits = floor();
  if (fits === 0 || fits >= exceeds) return found;
  while (exceeds > fits * (1 + precision)) {
    const middle = (fits + exceeds) / 2;
    if (endsEachRepair(withDemand(cluster, demandAt(middle)))) fits = middle;
    else exceeds = middle;
  }
  const lowered = lazyInterval((end) => Number(((most[end] * fits) / most.mid).toPrecision(4)));
  return {
    ...found,
    limit: { ...found.limit, most: lowered },
    demand: demandAt(fits),
    scale: 1,
    slack: 1,
    leavesRoomUnused: true,
  };
}

/** Returns true if one of several unequal disks must take a replica of most Regions. Only small clusters have one. */
function mayLeaveRoomUnused(cluster: Description, { way, usage, demand, scale }: FoundLimit): boolean {
  const fleet = fleetInService(cluster);
  const isOfRepair = usage.component === 'tikv' && usage.resource === 'disk-space' && usage.failure;
  if (way !== 'anywhere' || !isOfRepair || scale === 0 || !hasUnequalDisks(fleet)) return false;
  const serving = disksIn(situationBehind(fleet, demand, { month: 0, end: 'mid' }, usage, way));
  return serving.some(({ held }) => held > 0.5);
}

function endsEachRepair(cluster: Description): boolean {
  const models = modelsToJudge(cluster, 'sample');
  return (
    models === undefined ||
    toEnd(findingWantedExamples(cluster)).every((domain) => {
      const obstacle = repairAfter(models, [domain], undefined, 'anywhere');
      return obstacle?.component !== 'tikv' || obstacle.cause !== 'no-room';
    })
  );
}

/** Returns the cluster with the data of `demand`, which PD has balanced. Other files keep their space. */
function withDemand(cluster: Description, demand: Demand): Description {
  const { view } = cluster;
  const data = dataOf(demand, view.config.regionLimits.splitSizeMib * mib);
  const fill = plannedFill({ data, copies: demand.subject.copies }, demand.subject.shapes.tikv.count);
  const colocated = new Map(
    [...storeDisks(cluster)].map(([id, { otherBytes }]) => [id, { bytes: otherBytes, growingBytes: 0 }]),
  );
  const filled = cluster.stores.map((one) => {
    if (one.node.role !== 'tikv') return one;
    const sharing = storesOnSameDisk(cluster.stores, one).length;
    return { ...one, store: { ...one.store, ...filledStoreFigures(one.store.capacityBytes, fill, sharing) } };
  });
  const stores = withColocatedBytes(filled, colocated);
  return {
    ...cluster,
    ...{ demand, data, stores, colocated, dumps: [], regions: undefined },
    storeById: new Map(stores.map((one) => [one.store.id, one])),
    view: clusterView({ ...view, stores: stores.map(({ store }) => store) }),
  };
}
