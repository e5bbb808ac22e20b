/** Reads and scales the limits and the settings that depend on a machine's hardware, in a topology or a manifest. */

import type { Role } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { replaceScalar, setPath } from '../../base/text/edit/edit';
import type { Edit, ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence, find, mapAt, scalarAt } from '../../base/text/tree/walk';
import { parseKubernetesQuantity, parseSystemdSize } from '../../base/units/bytes';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { amountIn, instanceSettings } from '../../input/config/instance-settings';
import { findPath } from '../../input/formats/keys';
import {
  componentDisk,
  dataVolume,
  groupDisk,
  quantityOf,
  volumeRequests,
  volumeSize,
} from '../../input/formats/operator/resources';
import { tiflashCapacityKey } from '../../input/formats/tiflash-capacity';
import { cacheKeys } from '../../model/sizing/memory/cache-bytes';
import { limitKeys, type NewSize, processLimitKey } from '../../model/sizing/memory/size-keys';
import { writeSizes } from '../../rules/resources/memory/write-sizes';
import { scalarSetting, settingOf } from '../../rules/settings';
import { readThreadsKey } from '../new/tiup-file';
import type { SizedResource } from './planned-sizes';
import { kubernetesSize } from './sizes';

const scaledNote = tr('The new hardware also changes {keys}.');

export type AdjustableResource = SizedResource | 'cpu';

/** The settings that limit the memory of a TiKV. */
export const tikvMemoryKeys = [...cacheKeys, 'memory-usage-limit'];

/** The sizes of TiKV's read pools. */
export const readPoolKeys = [
  readThreadsKey,
  'readpool.unified.min-thread-count',
  ...['storage', 'coprocessor'].flatMap((pool) =>
    ['high', 'normal', 'low'].map((priority) => `readpool.${pool}.${priority}-concurrency`),
  ),
];

/** The settings that are chosen for the size of a machine. Unscaled, they would waste it or ask for more than it has. */
const scaledKeys: Readonly<
  Record<AdjustableResource, Partial<Record<Role, readonly (string | undefined)[]>>>
> = {
  cpu: {
    tikv: [
      ...readPoolKeys,
      'server.grpc-concurrency',
      'storage.scheduler-worker-pool-size',
      'raftstore.store-pool-size',
      'raftstore.apply-pool-size',
    ],
    tidb: ['performance.max-procs'],
    tiflash: ['profiles.default.max_threads'],
  },
  memory: { tikv: tikvMemoryKeys, tidb: [limitKeys.tidb], tiflash: [limitKeys.tiflash] },
  disk: { tikv: ['raftstore.capacity'], tiflash: ['storage.remote.cache.capacity'] },
};

/**
 * Returns a store's memory or disk limit in bytes. On Kubernetes it comes from the Pod. With TiUP it is `memory_limit`
 * or `raftstore.capacity`.
 */
export function limitOf(cluster: Cluster, store: Instance, resource: SizedResource): number | undefined {
  const podSet = podSetOf(cluster, store);
  if (podSet !== undefined) {
    if (resource === 'memory') return quantityOf(podSet.container.limits.memory)?.value;
    const isOperatorV2 = cluster.kind === 'operator-v2';
    const claims = podSet.claims?.[podSet.instances.indexOf(store.id)];
    return (
      isOperatorV2 ? groupDisk(podSet.pods, 'tikv') : componentDisk(podSet.pods, 'tikv', podSet.spec, claims)
    )?.value;
  }
  if (resource === 'disk')
    return amountIn(instanceSettings(cluster, 'tikv')(store).stated('raftstore.capacity')) || undefined;
  const key = `resource_control.${processLimitKey}`;
  const limit = findPath(asMap(store.node), key) ?? findPath(asMap(cluster.root), `global.${key}`);
  return parseSystemdSize(asScalar(limit?.value)?.text ?? '');
}

/** Returns the largest data volume of a TiKV's set of Pods, if a saved `status` shows any of another size than the request. */
export function savedVolumeBytes(cluster: Cluster, store: Instance): number | undefined {
  const podSet = podSetOf(cluster, store);
  const request = podSet?.claims && volumeRequests(podSet.pods, store.role).get('tikv');
  if (request === undefined) return undefined;
  const sizes = podSet?.claims?.map((claims) => volumeSize(request, claims?.get('tikv')).value) ?? [];
  return sizes.some((bytes) => bytes !== request.value) ? Math.max(...sizes) : undefined;
}

/** Returns the edits that multiply each store's limits, and the settings that depend on them, by that store's factor. */
export function scaleLimits(
  cluster: Cluster,
  resource: SizedResource,
  factors: ReadonlyMap<Instance, number>,
): { edits: Edit[]; notes: Message[] } {
  const factorOf = (store: Instance) => factors.get(store);
  const stores = [...factors.keys()];
  const settings = eachScaled(cluster, stores, resource, factorOf, scaledSettings);
  const limits = eachScaled(cluster, stores, resource, factorOf, scaledLimit);
  const hasProcessLimit = limits.length > 0 && cluster.kubernetes === undefined;
  return {
    edits: [...writeSizes(cluster, settings), ...limits].map(withOriginalQuoting),
    notes: scaledNotes([...(hasProcessLimit ? [{ key: processLimitKey }] : []), ...settings]),
  };
}

/** Returns what `scale` gives for each of the instances whose hardware changes. */
export function eachScaled<Item>(
  cluster: Cluster,
  instances: readonly Instance[],
  resource: AdjustableResource,
  factorOf: (instance: Instance) => number | undefined,
  scale: Scale<Item>,
): Item[] {
  return instances.flatMap((instance) => {
    const factor = factorOf(instance) ?? 1;
    return factor === 1 ? [] : scale(cluster, instance, resource, factor);
  });
}

/** Returns a note that names the scaled settings, if there are any. */
export function scaledNotes(sizes: readonly Pick<NewSize, 'key'>[]): Message[] {
  const keys = [...new Set(sizes.map(({ key }) => key))].join(', ');
  return keys === '' ? [] : [message(scaledNote, { keys })];
}

export function statedAmount(cluster: Cluster, instance: Instance, key: string): number {
  return amountIn(scalarSetting(cluster, instance, key)?.text) ?? 0;
}

type Scale<Item> = (
  cluster: Cluster,
  instance: Instance,
  resource: AdjustableResource,
  factor: number,
) => readonly Item[];

export const scaledSettings: Scale<NewSize> = (cluster, instance, resource, factor) =>
  (scaledKeys[resource][instance.role] ?? []).flatMap((key = '') => {
    const amount = statedAmount(cluster, instance, key);
    // Zero means no limit, and a fraction is a share of the machine already.
    if (amount < 1) return [];
    return {
      instance,
      key,
      bytes: amount * factor,
      ...(resource === 'cpu' && { count: Math.max(1, Math.floor(amount * factor + 1e-9)) }),
    };
  });

/** Returns the edits that scale a Pod's size, a limit of `resource_control`, or the capacities of TiFlash's folders. */
export const scaledLimit: Scale<Edit> = (cluster, instance, resource, factor) => {
  const podSet = podSetOf(cluster, instance);
  const savedBytes = resource === 'disk' ? savedVolumeBytes(cluster, instance) : undefined;
  if (podSet !== undefined && savedBytes !== undefined) {
    // The request is not the size of such volumes, so it is replaced and not scaled.
    const bytes = (limitOf(cluster, instance, 'disk') ?? savedBytes) * factor;
    const limit = scalarAt(mapAt(podSet.pods, 'limits'), 'storage');
    const needsOnlyLimit = limit !== undefined && factor > 1 && bytes < savedBytes;
    return (needsOnlyLimit ? [limit] : podSizes(podSet, 'disk')).flatMap((size) =>
      writeQuantity(size, bytes),
    );
  }
  if (podSet !== undefined)
    return resource === 'cpu'
      ? []
      : podSizes(podSet, resource).flatMap((size) => scaleQuantity(size, factor));
  const map = asMap(instance.node);
  if (map === undefined) return [];
  if (resource === 'memory') {
    const bytes = limitOf(cluster, instance, resource);
    return bytes ? writeSizes(cluster, [{ instance, key: processLimitKey, bytes: bytes * factor }]) : [];
  }
  if (resource === 'cpu') {
    const key = 'resource_control.cpu_quota';
    const quota = findPath(map, key) ?? findPath(asMap(cluster.root), `global.${key}`);
    const percent = Number.parseFloat(asScalar(quota?.value)?.text ?? '');
    return percent > 0 ? setPath(map, key.split('.'), `${Math.round(percent * factor)}%`) : [];
  }
  const key = tiflashCapacityKey;
  const items =
    asSequence(settingOf(cluster, instance, key)?.value)?.items.flatMap((item) => asScalar(item) ?? []) ?? [];
  const scaled = ({ text }: (typeof items)[number]) => Math.floor((amountIn(text) ?? 0) * factor);
  return items.length === 0 || findPath(asMap(instance.config), key)
    ? items.flatMap((item) => replaceScalar(item, scaled(item)))
    : setPath(map, ['config', key], items.map(scaled));
};

/** Removes the quotes from a new size if the old size had none. */
function withOriginalQuoting({ at, newText }: Edit): Edit {
  const isQuoted = /["']/.test(at.block.text.slice(at.from, at.to));
  return { at, newText: isQuoted ? newText : newText.replace(/"(\d+[GM](?:iB)?)"/g, '$1') };
}

function podSetOf({ kubernetes }: Cluster, store: Instance): PodSet | undefined {
  return kubernetes?.podSets.find(({ pods }) => pods === store.node);
}

/** Returns the YAML values in which a manifest requests or limits the memory or the volume of these Pods. */
function podSizes({ pods, container }: PodSet, resource: SizedResource): ScalarNode[] {
  if (resource === 'memory')
    return [...new Set([container.limits.memory, container.requests.memory])].flatMap((size) => size ?? []);
  const maps = [...['limits', 'requests'].map((name) => asMap(find(pods, name)?.value)), dataVolume(pods)];
  return maps.flatMap((map) => asScalar(find(map, 'storage')?.value) ?? []);
}

export function scaleQuantity(scalar: ScalarNode, factor: number): readonly Edit[] {
  const bytes = parseKubernetesQuantity(scalar.text);
  return bytes ? writeQuantity(scalar, bytes * factor) : [];
}

function writeQuantity(scalar: ScalarNode, bytes: number): readonly Edit[] {
  const text = kubernetesSize(Math.round(bytes));
  return scalar.style === 'plain' ? [{ at: scalar, newText: text }] : replaceScalar(scalar, text);
}
