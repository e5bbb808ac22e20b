/**
 * Computes the CPU, the memory and the data volume that TiDB Operator gives one Pod. Operator v1 describes Pods in a
 * *component* of a TidbCluster. Operator v2 describes them in the `spec.template.spec` (here `podSpec`) of a *group*,
 * such as a TiKVGroup.
 */

import { present } from '../../../base/collections/present';
import type { Role } from '../../../base/facts/roles';
import type { MapNode, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, asScalar, asSequence, find, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import { isUnder } from '../../cluster/apply-plan';
import type { Resources, Throttles } from '../../cluster/cluster';
import type { Container } from '../../cluster/pod-set';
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

/** Returns the size of the data volume of a TidbCluster's component, or undefined if it has none. */
export function componentDisk(component: MapNode | undefined, role: Role, clusterSpec?: MapNode) {
  if (role === 'tiflash') return tiflashClaimedBytes(component);
  if (role === 'ticdc') {
    const volumes = itemsOf(component, 'storageVolumes').map(({ map }) => ({
      paths: [textOf(map, 'mountPath')],
      size: quantityAt(map, 'storageSize'),
    }));
    return ticdcVolumeSize(component, volumes);
  }
  const requestedSize = claimsRequestedStorage(role)
    ? quantityAt(mapAt(component, 'requests'), 'storage')
    : undefined;
  if (requestedSize === undefined || role !== 'tikv') return requestedSize;
  // TiKV's capacity is the smaller of `limits.storage` and its file system's size
  // (components/raftstore/src/store/worker/pd.rs). The file system normally has the requested size. A local volume is a
  // whole disk regardless of the request, so there only the limit counts.
  const capacity = quantityAt(mapAt(component, 'limits'), 'storage');
  if (capacity === undefined || capacity.value <= 0) return requestedSize;
  const storageClass = textOf(component, 'storageClassName') ?? textOf(clusterSpec, 'storageClassName');
  return isLocalClass(storageClass ?? '') || capacity.value < requestedSize.value ? capacity : requestedSize;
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

/** Returns the total size of TiFlash's volumes, or undefined if any size is unreadable. */
function tiflashClaimedBytes(component: MapNode | undefined): Sourced<number> | undefined {
  const claims = asSequence(find(component, 'storageClaims')?.value);
  if (claims === undefined || claims.items.length === 0) return undefined;
  let totalBytes = 0;
  for (const claim of claims.items) {
    const size = quantityAt(mapAt(asMap(claim), 'resources', 'requests'), 'storage');
    if (size === undefined) return undefined;
    totalBytes += size.value;
  }
  return fromFile(totalBytes, claims);
}

/** Returns the quantity under a key, or undefined if it is missing or invalid. */
export function quantityAt(map: MapNode | undefined, key: string): Sourced<number> | undefined {
  return quantityOf(scalarAt(map, key));
}

/** Returns the quantity in a scalar, or undefined if it is missing or invalid. */
export function quantityOf(scalar: ScalarNode | undefined): Sourced<number> | undefined {
  const value = scalar === undefined ? undefined : parseKubernetesQuantity(scalar.text);
  return scalar === undefined || value === undefined ? undefined : fromFile(value, scalar);
}

function findItemByName(map: MapNode | undefined, listKey: string, name: string): MapNode | undefined {
  return itemsOf(map, listKey).find((item) => textOf(item.map, 'name') === name)?.map;
}
