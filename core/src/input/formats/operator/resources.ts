/**
 * Computes the CPU, the memory and the data volume that TiDB Operator gives one Pod. Operator v1 describes Pods in a
 * *component* of a TidbCluster. Operator v2 describes them in the `spec.template.spec` (here `podSpec`) of a *group*,
 * such as a TiKVGroup.
 */

import { present } from '../../../base/collections/present';
import { sum } from '../../../base/collections/sum';
import type { Role } from '../../../base/facts/roles';
import type { MapNode, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, asScalar, find, itemsAt, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import { isUnder } from '../../cluster/apply-plan';
import type { Resources, Throttles } from '../../cluster/cluster';
import type { Claims, Container, SavedClaim, WrittenQuantity } from '../../cluster/pod-set';
import { fromFile, type Sourced } from '../../cluster/source';
import { findPath } from '../keys';
import { readThrottles, throttleOf } from '../throttles';
import { configTree } from './config/config';
import { itemsOf, textOf } from './validate/component';
import { isLocalClass } from './volume-kind';

/**
 * Returns a Pod's resources. Only a limit bounds a Pod. A request affects only scheduling, and without a limit the
 * process may use its whole Node. Kubernetes treats a limit of 0 as no limit.
 */
export function podResources(
  { requests, limits }: Container,
  diskBytes: Sourced<number> | undefined,
  throttles?: Throttles,
): Resources {
  const nonZeroQuantity = (scalar: ScalarNode | undefined) => {
    const quantity = quantityOf(scalar);
    return quantity?.value ? quantity : undefined;
  };
  return present<Resources>({
    cpuCores: nonZeroQuantity(limits.cpu),
    memoryBytes: nonZeroQuantity(limits.memory),
    requestedCores: nonZeroQuantity(requests.cpu),
    requestedMemoryBytes: nonZeroQuantity(requests.memory),
    diskBytes,
    throttles,
  });
}

/**
 * Returns the throttles of a Pod. `spec` is a component of a TidbCluster, or the template of a group. The variable
 * GOMAXPROCS limits the servers that are written in Go.
 */
export function podThrottles(
  spec: MapNode | undefined,
  role: Role,
  containerName: string,
  config: YamlNode | undefined,
): Throttles | undefined {
  const overlay = findItemByName(mapAt(spec, 'overlay', 'pod', 'spec'), 'containers', containerName);
  const variable = scalarAt(findItemByName(overlay ?? spec, 'env', 'GOMAXPROCS'), 'value');
  const isGo = role !== 'tikv' && role !== 'tiflash';
  const cores = isGo ? throttleOf('GOMAXPROCS', variable, Number(variable?.text)) : undefined;
  return readThrottles(role, [asMap(config)], { cores });
}

/**
 * Returns true for the components that get a volume of the size `requests.storage`. TiDB Operator v1 ignores that field
 * for all others (pkg/controller/controller_utils.go, ContainerResource and the callers of ParseStorageRequest).
 */
export function claimsRequestedStorage(component: string): boolean {
  return component === 'pd' || component === 'tikv' || component === 'pump';
}

/**
 * Returns the size that a TidbCluster's component `key` requests for each volume, by the name of its claim template.
 * Source: `GetStorageVolumeName` and `GetStorageVolumeNameForTiFlash` in pkg/apis/pingcap/v1alpha1.
 */
export function volumeRequests(
  component: MapNode | undefined,
  key: string,
): Map<string, WrittenQuantity | undefined> {
  const requests = new Map<string, WrittenQuantity | undefined>();
  if (claimsRequestedStorage(key))
    requests.set(dataClaimName(key), quantityAt(mapAt(component, 'requests'), 'storage'));
  if (key === 'tiflash')
    for (const [index, claim] of itemsAt(component, 'storageClaims').entries())
      requests.set(`data${index}`, quantityAt(mapAt(asMap(claim), 'resources', 'requests'), 'storage'));
  else
    for (const { map } of itemsOf(component, 'storageVolumes'))
      requests.set(`${key}-${textOf(map, 'name')}`, quantityAt(map, 'storageSize'));
  return requests;
}

/** Returns the name of the claim template that gets `requests.storage`. */
export function dataClaimName(key: string): string {
  return key === 'pump' ? 'data' : key;
}

/**
 * Returns the size of one volume. A new one gets the request. One that exists keeps its capacity, unless the request
 * has been changed to more than that.
 */
export function volumeSize(request: WrittenQuantity, claim: SavedClaim | undefined): WrittenQuantity {
  if (claim === undefined || claim.capacity.value === request.value) return request;
  return request.value !== claim.requestedBytes && request.value > claim.capacity.value
    ? request
    : claim.capacity;
}

/**
 * Returns the size of the data volume of a TidbCluster's component, or undefined if it has none. `claims` are the
 * volumes of a Pod that exists.
 */
export function componentDisk(
  component: MapNode | undefined,
  role: Role,
  clusterSpec?: MapNode,
  claims?: Claims,
): Sourced<number> | undefined {
  const requests = volumeRequests(component, role);
  const sizeOf = (name: string) => {
    const request = requests.get(name);
    return request && volumeSize(request, claims?.get(name));
  };
  if (role === 'tiflash') {
    const [list, sizes] = [find(component, 'storageClaims')?.value, [...requests.keys()].map(sizeOf)];
    if (list === undefined || sizes.length === 0 || sizes.includes(undefined)) return undefined;
    return fromFile(sum(sizes.map((size) => size?.value ?? 0)), list);
  }
  if (role === 'ticdc') {
    const volumes = itemsOf(component, 'storageVolumes').map(({ map }) => ({
      paths: [textOf(map, 'mountPath')],
      size: sizeOf(`ticdc-${textOf(map, 'name')}`),
    }));
    return ticdcVolumeSize(component, volumes);
  }
  const size = sizeOf(dataClaimName(role));
  if (size === undefined || role !== 'tikv') return size;
  // TiKV's capacity is the smaller of `limits.storage` and its file system's size
  // (components/raftstore/src/store/worker/pd.rs). A local volume is a whole disk regardless of the request, so there
  // only the limit counts, unless the size of that disk is known.
  const limit = quantityAt(mapAt(component, 'limits'), 'storage');
  if (limit === undefined || limit.value <= 0) return size;
  const storageClass = textOf(component, 'storageClassName') ?? textOf(clusterSpec, 'storageClassName');
  const isSizeUnknown = isLocalClass(storageClass ?? '') && !claims?.has(role);
  return isSizeUnknown || limit.value < size.value ? limit : size;
}

/** Returns the size of a group's data volume, or undefined if it has none. */
export function groupDisk(podSpec: MapNode, role: Role): Sourced<number> | undefined {
  if (role === 'ticdc') {
    const volumes = itemsOf(podSpec, 'volumes').map(({ map }) => ({
      paths: itemsOf(map, 'mounts').map((mount) => textOf(mount.map, 'mountPath')),
      size: quantityAt(map, 'storage'),
    }));
    return ticdcVolumeSize(podSpec, volumes);
  }
  const hasData = role === 'pd' || role === 'tikv' || role === 'tiflash';
  return hasData ? quantityAt(dataVolume(podSpec), 'storage') : undefined;
}

/**
 * Returns the last volume that has a mount of type `data`. TiDB Operator v2 keeps the data only there (pkg/apiutil,
 * DataDir).
 */
export function dataVolume(podSpec: MapNode): MapNode | undefined {
  return itemsOf(podSpec, 'volumes').findLast(({ map }) =>
    itemsOf(map, 'mounts').some((mount) => textOf(mount.map, 'type') === 'data'),
  )?.map;
}

interface Volume {
  /** The paths at which the volume is mounted. */
  readonly paths: readonly (string | undefined)[];
  readonly size: Sourced<number> | undefined;
}

/**
 * Returns the size of the volume that contains TiCDC's `data-dir`, where TiCDC sorts changes. Returns undefined
 * without that setting, because TiDB Operator does not point TiCDC at any volume by itself.
 */
function ticdcVolumeSize(
  ticdcSpec: MapNode | undefined,
  volumes: readonly Volume[],
): Sourced<number> | undefined {
  const directory = asScalar(findPath(configTree(find(ticdcSpec, 'config')?.value), 'data-dir')?.value)?.text;
  if (directory === undefined) return undefined;
  return volumes.find(({ paths }) => paths.some((path) => path && isUnder(directory, path)))?.size;
}

/** Returns the quantity under a key, or undefined if it is missing or invalid. */
export function quantityAt(map: MapNode | undefined, key: string): WrittenQuantity | undefined {
  return quantityOf(scalarAt(map, key));
}

/** Returns the quantity in a scalar, or undefined if it is missing or invalid. */
export function quantityOf(scalar: ScalarNode | undefined): WrittenQuantity | undefined {
  const value = scalar === undefined ? undefined : parseKubernetesQuantity(scalar.text);
  return scalar === undefined || value === undefined ? undefined : { value, origin: 'file', at: scalar };
}

function findItemByName(map: MapNode | undefined, listKey: string, name: string): MapNode | undefined {
  return itemsOf(map, listKey).find((item) => textOf(item.map, 'name') === name)?.map;
}
