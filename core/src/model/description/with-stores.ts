/** Derives descriptions of a cluster that no file has, such as one with more nodes or another amount of data. */
import { clusterView } from '../../engines/placement/model/cluster-view';
import { blankStore, type Store } from '../../engines/placement/model/store';
import { withColocatedBytes } from './colocated';
import { assumedDiskBytes, copiesOf, type Data } from './data';
import type { Description } from './describe';
import { messages } from './messages';
import { type DescribedStore, filled, plannedFill } from './stores';

/** Returns the cluster with these stores. */
export function withStores(cluster: Description, stores: readonly DescribedStore[]): Description {
  const view = clusterView({ ...cluster.view, stores: stores.map(({ store }) => store) });
  return { ...cluster, stores, view, storeById: new Map(stores.map((one) => [one.store.id, one])) };
}

/** Returns the cluster with changed figures for its stores. */
export function withFigures(
  cluster: Description,
  figures: (described: DescribedStore, place: number) => Partial<Store>,
): Description {
  return withStores(
    cluster,
    cluster.stores.map((one, place) => ({ ...one, store: { ...one.store, ...figures(one, place) } })),
  );
}

/**
 * Appends the nodes that only `other` has. New stores are empty, and an unknown disk is assumed to be like those of
 * the other stores.
 */
export function withNodesOf(cluster: Description, other: Description): Description {
  const known = new Set(cluster.nodes.map(({ id }) => id));
  const lastId = Math.max(0, ...cluster.stores.map(({ store }) => store.id));
  const lastDisk = Math.max(0, ...cluster.stores.map(({ disk }) => disk));
  const added = other.stores
    .filter(({ node }) => !known.has(node.id))
    .map(({ node, store, disk }, at): DescribedStore => {
      const usual = cluster.stores.find((one) => one.node.role === node.role)?.store.capacityBytes;
      // PD's scores for a known and an unknown disk cannot be compared.
      const capacity = usual === 0 ? 0 : store.capacityBytes || (usual ?? 0);
      const empty = { ...blankStore, ...filled(capacity, undefined, 1), lastHeartbeatMs: cluster.view.nowMs };
      return {
        node,
        store: { ...empty, id: lastId + at + 1, labels: store.labels },
        disk: lastDisk + 1 + disk,
        state: 'Up',
        hasPdId: false,
        isListed: true,
      };
    });
  const nodes = [...cluster.nodes, ...other.nodes.filter(({ id }) => !known.has(id))];
  const hardware = new Map([...other.hardware, ...cluster.hardware]);
  const colocated = new Map([...[...other.colocated].filter(([id]) => !known.has(id)), ...cluster.colocated]);
  return withStores({ ...cluster, nodes, hardware, colocated }, [...cluster.stores, ...added]);
}

/**
 * Returns the cluster with TiKV's disks filled to the fraction `fill`, or with this many Regions. Both override the
 * plan and the dumps.
 */
export function withAmount(
  cluster: Description,
  fill: number | undefined,
  regions: number | undefined,
): Description {
  const tikv = cluster.stores.filter(({ node }) => node.role === 'tikv');
  if ((fill ?? regions) === undefined || tikv.length === 0) return cluster;
  const capacityOf = ({ store }: DescribedStore) =>
    store.capacityBytes || (fill === undefined ? 0 : assumedDiskBytes);
  const sharing = ({ disk }: DescribedStore) => tikv.filter((other) => other.disk === disk).length;
  const copies = copiesOf(cluster.classes, tikv.length);
  const disks = tikv.reduce((sum, one) => sum + capacityOf(one) / sharing(one), 0);
  const bytes = fill === undefined ? cluster.data.regions * cluster.data.copyBytes : (disks * fill) / copies;
  const count = Math.max(1, Math.round(regions ?? regionsFor(cluster, bytes)));
  const data: Data = {
    regions: count,
    copyBytes: bytes / count,
    writeNodeBytes: cluster.data.writeNodeBytes,
    isAssumed: fill === undefined && cluster.data.isAssumed,
  };
  const held = plannedFill({ data, copies }, tikv.length);
  // A given or assumed fill covers the whole disk, including the colocated processes.
  const colocated: Description['colocated'] =
    fill === undefined && !data.isAssumed ? cluster.colocated : new Map();
  const refilled = withColocatedBytes(
    tikv.map((one) => ({ ...one, store: { ...one.store, ...filled(capacityOf(one), held, sharing(one)) } })),
    colocated,
  );
  const stores = cluster.stores.map((one) => refilled[tikv.indexOf(one)] ?? one);
  const outdated: readonly unknown[] = fill === undefined ? [] : [messages.fillUnknown, messages.evenFill];
  const assumptions = cluster.assumptions.filter(({ template }) => !outdated.includes(template));
  const dumps = cluster.dumps.filter((dump) => dump !== 'store' && dump !== 'region');
  return withStores({ ...cluster, data, dumps, assumptions, colocated, regions: undefined }, stores);
}

/** Returns the number of Regions for `bytes`: today's number, unless TiKV would have split them. */
function regionsFor({ data, view }: Description, bytes: number): number {
  const fits = bytes / data.regions <= view.config.regionLimits.maxSizeMib * 1024 ** 2;
  return fits && !data.isAssumed ? data.regions : bytes / Math.max(1, data.copyBytes);
}
