/** Reads and scales the limits on a TiKV's memory and disk in a topology or a manifest. */

import { type Message, message, tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import type { Edit, ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, find } from '../../base/text/tree/walk';
import { parseKubernetesQuantity, parseSystemdSize } from '../../base/units/bytes';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { amountIn, instanceSettings } from '../../input/config/instance-settings';
import { findPath } from '../../input/formats/keys';
import { componentDisk, dataVolume, groupDisk, quantityOf } from '../../input/formats/operator/resources';
import { cacheKeys } from '../../model/sizing/memory/cache-bytes';
import { type NewSize, processLimitKey, writeSizes } from '../../rules/resources/memory/write-sizes';
import type { SizedResource } from './planned-sizes';
import { kubernetesSize } from './sizes';

const scaledSettingsNote = tr('These settings of TiKV are scaled along: {keys}.');

/** The settings that are scaled with the hardware. Unscaled, they would waste new hardware or ask for more than exists. */
export const settingKeys: Readonly<Record<SizedResource, readonly string[]>> = {
  disk: ['raftstore.capacity'],
  memory: [...cacheKeys, 'memory-usage-limit'],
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
    return (isOperatorV2 ? groupDisk(podSet.pods, 'tikv') : componentDisk(podSet.pods, 'tikv', podSet.spec))
      ?.value;
  }
  if (resource === 'disk')
    return amountIn(instanceSettings(cluster, 'tikv')(store).stated('raftstore.capacity')) || undefined;
  const key = `resource_control.${processLimitKey}`;
  const limit = findPath(asMap(store.node), key) ?? findPath(asMap(cluster.root), `global.${key}`);
  return parseSystemdSize(asScalar(limit?.value)?.text ?? '');
}

/** Returns the edits that multiply each store's limits, and the settings that depend on them, by that store's factor. */
export function scaleLimits(
  cluster: Cluster,
  resource: SizedResource,
  factors: ReadonlyMap<Instance, number>,
): { edits: Edit[]; notes: Message[] } {
  const settingsOf = instanceSettings(cluster, 'tikv');
  const changedFactors = [...factors].filter(([, factor]) => factor !== 1);
  const scaledSizes = (
    keys: readonly string[],
    bytesOf: (store: Instance, key: string) => number | undefined,
  ) =>
    changedFactors.flatMap(([instance, factor]) =>
      keys.flatMap((key): NewSize[] => {
        const bytes = bytesOf(instance, key);
        return bytes ? [{ instance, key, bytes: bytes * factor }] : [];
      }),
    );
  const settings = scaledSizes(settingKeys[resource], (store, key) =>
    amountIn(settingsOf(store).stated(key)),
  );
  const usesMemoryLimit = resource === 'memory' && cluster.kubernetes === undefined;
  const limits = scaledSizes(usesMemoryLimit ? [processLimitKey] : [], (store) =>
    limitOf(cluster, store, resource),
  );
  const podEdits = changedFactors.flatMap(([store, factor]) => {
    const podSet = podSetOf(cluster, store);
    return podSet === undefined
      ? []
      : podSizes(podSet, resource).flatMap((size) => scaleQuantity(size, factor));
  });
  const keys = [...new Set([...limits, ...settings].map(({ key }) => key))].join(', ');
  return {
    edits: [
      ...podEdits,
      ...[settings, limits].flatMap((sizes) => writeSizes(cluster, sizes).map(withOriginalQuoting)),
    ],
    notes: keys === '' ? [] : [message(scaledSettingsNote, { keys })],
  };
}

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
  if (!bytes) return [];
  const text = kubernetesSize(Math.round(bytes * factor));
  return scalar.style === 'plain' ? [{ at: scalar, newText: text }] : replaceScalar(scalar, text);
}
