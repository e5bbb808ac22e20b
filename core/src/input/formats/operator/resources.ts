/** Computes the CPU, the memory and the data volume that TiDB Operator gives one Pod. */

import { present } from '../../../base/collections/present';
import type { Role } from '../../../base/facts/roles';
import type { MapNode, ScalarNode } from '../../../base/text/tree/node';
import { asMap, asScalar, asSequence, find, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import { isUnder } from '../../cluster/apply-plan';
import type { Resources } from '../../cluster/cluster';
import type { Container } from '../../cluster/pod-set';
import { fromFile, type Sourced } from '../../cluster/source';
import { findPath } from '../keys';
import { configTree } from './config/config';
import { itemsOf, textOf } from './validate/component';

/**
 * Returns the requests and limits of a component of a TidbCluster. An entry of `additionalContainers` with the name of the
 * server's container is merged over them (TiDB Operator v1.6, pkg/manager/member/utils.go, MergePatchContainers).
 */
export function componentContainer(component: MapNode | undefined, name: string): Container {
  const [requests, limits] = [mapAt(component, 'requests'), mapAt(component, 'limits')];
  return containerOf(requests, limits, namedIn(component, 'additionalContainers', name));
}

/**
 * Returns the requests and limits of a group. TiDB Operator v2 sets both to `resources`, and then merges the container of
 * `overlay.pod` over them (pkg/utils/k8s/pod.go, GetResourceRequirements; pkg/overlay).
 */
export function groupContainer(pods: MapNode, name: string): Container {
  const both = mapAt(pods, 'resources');
  return containerOf(both, both, namedIn(mapAt(pods, 'overlay', 'pod', 'spec'), 'containers', name));
}

function containerOf(requests: MapNode | undefined, limits: MapNode | undefined, patch?: MapNode): Container {
  const amounts = (own: MapNode | undefined, key: keyof Container) => {
    const patched = mapAt(patch, 'resources', key);
    const amount = (resource: string) => asScalar((find(patched, resource) ?? find(own, resource))?.value);
    return { cpu: amount('cpu'), memory: amount('memory') };
  };
  return { requests: amounts(requests, 'requests'), limits: amounts(limits, 'limits') };
}

/**
 * Returns a Pod's resources. Only a limit bounds a Pod. A request affects only scheduling, and without a limit the
 * process may use its whole Node. Kubernetes treats a limit of 0 as no limit.
 */
export function podResources(
  { requests, limits }: Container,
  diskBytes: Sourced<number> | undefined,
): Resources {
  const amount = (scalar: ScalarNode | undefined) => {
    const quantity = quantityOf(scalar);
    return quantity?.value ? quantity : undefined;
  };
  return present<Resources>({
    cpuCores: amount(limits.cpu),
    memoryBytes: amount(limits.memory),
    requestedCores: amount(requests.cpu),
    requestedMemoryBytes: amount(requests.memory),
    diskBytes,
  });
}

/**
 * Returns whether TiDB Operator v1 claims a volume of `requests.storage` for a component. It ignores the field for
 * the others (pkg/controller/controller_utils.go, ContainerResource and the callers of ParseStorageRequest).
 */
export function claimsRequestedStorage(component: string): boolean {
  return component === 'pd' || component === 'tikv' || component === 'pump';
}

/** Returns the size of the data volume of a TidbCluster's component, or undefined if it has none. */
export function componentDisk(component: MapNode | undefined, role: Role, spec?: MapNode) {
  if (role === 'tiflash') return claimedBytes(component);
  if (role === 'ticdc') {
    const volumes = itemsOf(component, 'storageVolumes').map(({ map }) => ({
      paths: [textOf(map, 'mountPath')],
      size: quantityAt(map, 'storageSize'),
    }));
    return sorterVolume(component, volumes);
  }
  const claimed = claimsRequestedStorage(role)
    ? quantityAt(mapAt(component, 'requests'), 'storage')
    : undefined;
  if (claimed === undefined || role !== 'tikv') return claimed;
  // TiKV uses `limits.storage` as its capacity, and reports the smaller of that and its file system's size to PD
  // (components/raftstore/src/store/worker/pd.rs). A claim of a local volume gets a whole disk, whatever it requests.
  const capacity = quantityAt(mapAt(component, 'limits'), 'storage');
  if (capacity === undefined || capacity.value <= 0) return claimed;
  const storageClass = textOf(component, 'storageClassName') ?? textOf(spec, 'storageClassName');
  return isLocalClass(storageClass ?? '') || capacity.value < claimed.value ? capacity : claimed;
}

/** Returns the size of a group's data volume, or undefined if it has none. */
export function groupDisk(pods: MapNode, role: Role): Sourced<number> | undefined {
  if (role === 'ticdc') {
    const volumes = itemsOf(pods, 'volumes').map(({ map }) => ({
      paths: itemsOf(map, 'mounts').map((mount) => textOf(mount.map, 'mountPath')),
      size: quantityAt(map, 'storage'),
    }));
    return sorterVolume(pods, volumes);
  }
  const hasData = role === 'pd' || role === 'tikv' || role === 'tiflash';
  return hasData ? quantityAt(dataVolume(pods), 'storage') : undefined;
}

/** Returns the volume with the last mount of type `data`. TiDB Operator v2 uses no other (pkg/apiutil, DataDir). */
export function dataVolume(pods: MapNode): MapNode | undefined {
  return itemsOf(pods, 'volumes').findLast(({ map }) =>
    itemsOf(map, 'mounts').some((mount) => textOf(mount.map, 'type') === 'data'),
  )?.map;
}

interface Volume {
  readonly paths: readonly (string | undefined)[];
  readonly size: Sourced<number> | undefined;
}

/** Returns the size of the volume under TiCDC's `data-dir`. TiDB Operator does not point TiCDC at any volume by itself. */
function sorterVolume(pods: MapNode | undefined, volumes: readonly Volume[]): Sourced<number> | undefined {
  const directory = asScalar(findPath(configTree(find(pods, 'config')?.value), 'data-dir')?.value)?.text;
  if (directory === undefined) return undefined;
  return volumes.find(({ paths }) => paths.some((path) => path && isUnder(directory, path)))?.size;
}

/** Returns the total size of TiFlash's volumes, or undefined if any size is unreadable. */
function claimedBytes(component: MapNode | undefined): Sourced<number> | undefined {
  const claims = asSequence(find(component, 'storageClaims')?.value);
  if (claims === undefined || claims.items.length === 0) return undefined;
  let sum = 0;
  for (const claim of claims.items) {
    const size = quantityAt(mapAt(asMap(claim), 'resources', 'requests'), 'storage');
    if (size === undefined) return undefined;
    sum += size.value;
  }
  return fromFile(sum, claims);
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

function namedIn(map: MapNode | undefined, list: string, name: string): MapNode | undefined {
  return itemsOf(map, list).find((item) => textOf(item.map, 'name') === name)?.map;
}

/** Returns whether the name of a storage class suggests local disks. This is only a heuristic. */
export function isLocalClass(name: string): boolean {
  return /(?:^|-)(?:local|hostpath|instance-?store|ephemeral)(?:-|$)/i.test(name);
}
