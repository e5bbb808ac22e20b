/** What a manifest asks of its nodes for one Pod. */

import type { Role } from '../../../base/facts/roles';
import type { MapNode } from '../../../base/text/tree/node';
import { asMap, asScalar, asSequence, find } from '../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import type { Resources } from '../../cluster/cluster';
import { fromFile, type Sourced } from '../../cluster/source';
import { isLocalClass } from '../../schemas/operator/local-class';

/** Limits count before requests: a Pod gets no more. The disk is the volume that is claimed, of TiKV what it may use of it. */
export function readPodResources(component: MapNode | undefined, role: Role, spec?: MapNode): Resources {
  const requests = asMap(find(component, 'requests')?.value);
  const limits = asMap(find(component, 'limits')?.value);
  const cpuCores = quantityAt(limits, 'cpu') ?? quantityAt(requests, 'cpu');
  const requested = quantityAt(requests, 'memory');
  const memoryBytes = quantityAt(limits, 'memory') ?? (requested && { ...requested, isRequest: true });
  const claimed = quantityAt(requests, 'storage') ?? claimedBytes(component);
  const capacity = role === 'tikv' ? quantityAt(limits, 'storage') : undefined;
  const storageClass = find(component, 'storageClassName') ?? find(spec, 'storageClassName');
  const isWhole = isLocalClass(asScalar(storageClass?.value)?.text ?? '');
  const diskBytes = claimed === undefined ? undefined : usable(claimed, capacity, isWhole);
  return {
    ...(cpuCores === undefined ? {} : { cpuCores }),
    ...(memoryBytes === undefined ? {} : { memoryBytes }),
    ...(diskBytes === undefined ? {} : { diskBytes }),
  };
}

/**
 * TiKV takes `limits.storage` as its capacity and tells PD the smaller of that and its file system (components/raftstore/src/
 * store/worker/pd.rs). A claim of a local volume gets a whole disk, whatever it asks for.
 */
function usable(claimed: Sourced<number>, capacity: Sourced<number> | undefined, isWhole: boolean) {
  if (capacity === undefined || capacity.value <= 0) return claimed;
  return isWhole || capacity.value < claimed.value ? capacity : claimed;
}

/** The quantity under a key, where it can be read. */
export function quantityAt(map: MapNode | undefined, key: string): Sourced<number> | undefined {
  const scalar = asScalar(find(map, key)?.value);
  const value = scalar === undefined ? undefined : parseKubernetesQuantity(scalar.text);
  return scalar === undefined || value === undefined ? undefined : fromFile(value, scalar);
}

/** TiFlash's volumes together. Where one cannot be read the sum would mislead, so there is none. */
function claimedBytes(component: MapNode | undefined): Sourced<number> | undefined {
  const claims = asSequence(find(component, 'storageClaims')?.value);
  if (claims === undefined || claims.items.length === 0) return undefined;
  let sum = 0;
  for (const claim of claims.items) {
    const resources = asMap(find(asMap(claim), 'resources')?.value);
    const size = quantityAt(asMap(find(resources, 'requests')?.value), 'storage');
    if (size === undefined) return undefined;
    sum += size.value;
  }
  return fromFile(sum, claims);
}
