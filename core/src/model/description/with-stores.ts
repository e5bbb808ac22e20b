/**
 * Derives variants of a description that no file states, such as the cluster with more nodes or with another amount
 * of data.
 */

import { clusterView } from '../../engines/placement/model/cluster-view';
import { blankStore, type Store } from '../../engines/placement/model/store';
import { regionsOnDisk } from '../sizing/workload';
import { withColocatedBytes } from './colocated';
import { assumedDiskBytes, copiesOf, type Data } from './data';
import type { Description } from './describe';
import { hardwareOf } from './hardware';
import { messages } from './messages';
import { type DescribedStore, filledStoreFigures, plannedFill, storesOnSameDisk } from './stores';

/** Returns the cluster with these stores. */
export function withStores(described: Description, stores: readonly DescribedStore[]): Description {
  const view = clusterView({ ...described.view, stores: stores.map(({ store }) => store) });
  return {
    ...described,
    stores,
    view,
    storeById: new Map(stores.map((describedStore) => [describedStore.store.id, describedStore])),
  };
}

/** Returns the cluster with each store's fields overridden by what `figures` returns for it. */
export function withFigures(
  described: Description,
  figures: (describedStore: DescribedStore, storeIndex: number) => Partial<Store>,
): Description {
  return withStores(
    described,
    described.stores.map((describedStore, storeIndex) => ({
      ...describedStore,
      store: { ...describedStore.store, ...figures(describedStore, storeIndex) },
    })),
  );
}

/**
 * Appends the nodes that only `other` has. New stores are empty, and an unknown disk is assumed to be like those of
 * the other stores.
 */
export function withNodesOf(described: Description, other: Description): Description {
  const existingIds = new Set(described.nodes.map(({ id }) => id));
  const lastId = Math.max(0, ...described.stores.map(({ store }) => store.id));
  const lastDisk = Math.max(0, ...described.stores.map(({ disk }) => disk));
  const added = other.stores
    .filter(({ node }) => !existingIds.has(node.id))
    .map(({ node, store, disk }, index): DescribedStore => {
      const existingCapacity = described.stores.find((one) => one.node.role === node.role)?.store
        .capacityBytes;
      // If the existing disks are of unknown size (0), the new one must be too, because PD's scores for a known and
      // an unknown disk cannot be compared.
      const capacity = existingCapacity === 0 ? 0 : store.capacityBytes || (existingCapacity ?? 0);
      const empty = {
        ...blankStore,
        ...filledStoreFigures(capacity, undefined, 1),
        lastHeartbeatMs: described.view.nowMs,
      };
      return {
        node,
        store: { ...empty, id: lastId + index + 1, labels: store.labels },
        disk: lastDisk + 1 + disk,
        state: 'Up',
        hasPdId: false,
        isListed: true,
      };
    });
  const nodes = [...described.nodes, ...other.nodes.filter(({ id }) => !existingIds.has(id))];
  const hardware = new Map([...hardwareOnNetworkOf(described, other), ...described.hardware]);
  const colocated = new Map([
    ...[...other.colocated].filter(([id]) => !existingIds.has(id)),
    ...described.colocated,
  ]);
  const network = { ...described.network, later: [...(described.network.later ?? []), other.network] };
  return withStores({ ...described, nodes, hardware, colocated, network }, [...described.stores, ...added]);
}

/** Returns the hardware of `other`. If its files state no bandwidth, as a scale-out file does not, that of `described` holds. */
function hardwareOnNetworkOf(described: Description, other: Description): Description['hardware'] {
  const [{ plan }, joining] = [described.demand.subject, other.demand.subject];
  const inherits = plan?.network.bandwidth !== undefined && joining.plan?.network.bandwidth === undefined;
  return inherits ? hardwareOf(joining.cluster, plan) : other.hardware;
}

/**
 * Returns the cluster with another amount of data. `fill` is the used fraction of TiKV's disks, and `regions` is the
 * number of Regions. Each overrides the plan and the dumps.
 */
export function withDataAmount(
  described: Description,
  fill: number | undefined,
  regions: number | undefined,
): Description {
  const tikv = described.stores.filter(({ node }) => node.role === 'tikv');
  if ((fill ?? regions) === undefined || tikv.length === 0) return described;
  const capacityOf = ({ store }: DescribedStore) =>
    store.capacityBytes || (fill === undefined ? 0 : assumedDiskBytes);
  const storeCountOnDisk = (describedStore: DescribedStore) => storesOnSameDisk(tikv, describedStore).length;
  const copies = copiesOf(
    described.classes,
    tikv.length,
    tikv.map(({ store }) => store),
  );
  const totalCapacity = tikv.reduce((sum, one) => sum + capacityOf(one) / storeCountOnDisk(one), 0);
  const bytesOfOneCopy =
    fill === undefined ? described.data.regions * described.data.copyBytes : (totalCapacity * fill) / copies;
  const regionCount = Math.max(1, Math.round(regions ?? regionsFor(described, bytesOfOneCopy)));
  const { assumedFill } = described.data;
  const data: Data = {
    ...(fill === undefined && assumedFill !== undefined && { assumedFill, hasFixedRegions: true }),
    regions: regionCount,
    copyBytes: bytesOfOneCopy / regionCount,
    writeNodeBytes: described.data.writeNodeBytes,
    isAssumed: fill === undefined && described.data.isAssumed,
    ...(fill !== undefined && { isReplaced: true }),
  };
  const fillPerStore = plannedFill({ data, copies }, tikv.length);
  // A given or assumed fill covers the whole disk, so the colocated processes must not be counted again.
  const colocated: Description['colocated'] =
    fill === undefined && !data.isAssumed ? described.colocated : new Map();
  const refilled = withColocatedBytes(
    tikv.map((describedStore) => ({
      ...describedStore,
      store: {
        ...describedStore.store,
        ...filledStoreFigures(capacityOf(describedStore), fillPerStore, storeCountOnDisk(describedStore)),
      },
    })),
    colocated,
  );
  const stores = described.stores.map((one) => refilled[tikv.indexOf(one)] ?? one);
  const outdatedTemplates: readonly unknown[] =
    fill === undefined ? [] : [messages.fillUnknown, messages.evenFill];
  const assumptions = described.assumptions.filter(({ template }) => !outdatedTemplates.includes(template));
  const dumps = described.dumps.filter((dump) => dump !== 'store' && dump !== 'region');
  return withStores(
    { ...described, data, dumps, assumptions, colocated, regions: undefined, fewCopies: undefined },
    stores,
  );
}

/**
 * Returns the number of Regions for `bytes` on disk. A count that rests on more than disk space stays as today, if the
 * Regions remain below their maximum size. Otherwise TiKV splits them, and they keep today's mean size.
 */
function regionsFor({ data, view, demand }: Description, bytes: number): number {
  const { plan, workload, measured } = demand.subject;
  const { splitSizeMib, maxSizeMib } = view.config.regionLimits;
  const isFromDisk = data.isAssumed || workload.isDataFromUse || plan?.workload.dataFrom === 'sizeOnDisk';
  if (isFromDisk && measured.regions === undefined) return regionsOnDisk(bytes, splitSizeMib * 1024 ** 2);
  return bytes / data.regions <= maxSizeMib * 1024 ** 2 ? data.regions : bytes / Math.max(1, data.copyBytes);
}
