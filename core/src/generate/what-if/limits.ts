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
import { type NewSize, processLimit, writeSizes } from '../../rules/resources/memory/write-sizes';
import type { Part } from './planned-sizes';
import { kubernetesSize } from './sizes';

const carried = tr('These settings of TiKV are scaled along: {keys}.');

/** The settings that are scaled with the hardware. Left alone, they would waste new hardware or ask for more than exists. */
const settingKeys: Readonly<Record<Part, readonly string[]>> = {
  disk: ['raftstore.capacity'],
  memory: [...cacheKeys, 'memory-usage-limit'],
};

/** Returns the bytes that the file allows a store: its Pod's size, `memory_limit` or `raftstore.capacity`. */
export function limitOf(cluster: Cluster, store: Instance, part: Part): number | undefined {
  const set = podSetOf(cluster, store);
  if (set !== undefined) {
    if (part === 'memory') return quantityOf(set.container.limits.memory)?.value;
    const isGroup = cluster.kind === 'operator-v2';
    return (isGroup ? groupDisk(set.pods, 'tikv') : componentDisk(set.pods, 'tikv', set.spec))?.value;
  }
  if (part === 'disk')
    return amountIn(instanceSettings(cluster, 'tikv')(store).stated('raftstore.capacity')) || undefined;
  const key = `resource_control.${processLimit}`;
  const limit = findPath(asMap(store.node), key) ?? findPath(asMap(cluster.root), `global.${key}`);
  return parseSystemdSize(asScalar(limit?.value)?.text ?? '');
}

/** Multiplies the limits of each store, and the settings that depend on them, by its factor. */
export function scaleLimits(
  cluster: Cluster,
  part: Part,
  factors: ReadonlyMap<Instance, number>,
): { edits: Edit[]; notes: Message[] } {
  const settingsOf = instanceSettings(cluster, 'tikv');
  const changed = [...factors].filter(([, factor]) => factor !== 1);
  const scaled = (keys: readonly string[], bytesOf: (store: Instance, key: string) => number | undefined) =>
    changed.flatMap(([instance, factor]) =>
      keys.flatMap((key): NewSize[] => {
        const bytes = bytesOf(instance, key);
        return bytes ? [{ instance, key, bytes: bytes * factor }] : [];
      }),
    );
  const settings = scaled(settingKeys[part], (store, key) => amountIn(settingsOf(store).stated(key)));
  const isProcess = part === 'memory' && cluster.kubernetes === undefined;
  const limits = scaled(isProcess ? [processLimit] : [], (store) => limitOf(cluster, store, part));
  const pods = changed.flatMap(([store, factor]) => {
    const set = podSetOf(cluster, store);
    return set === undefined ? [] : podSizes(set, part).flatMap((size) => scaleQuantity(size, factor));
  });
  const keys = [...new Set([...limits, ...settings].map(({ key }) => key))].join(', ');
  return {
    edits: [...pods, ...[settings, limits].flatMap((sizes) => writeSizes(cluster, sizes).map(asPlain))],
    notes: keys === '' ? [] : [message(carried, { keys })],
  };
}

/** Removes the quotes from a new size if the old size had none. */
function asPlain({ at, newText }: Edit): Edit {
  const isQuoted = /["']/.test(at.block.text.slice(at.from, at.to));
  return { at, newText: isQuoted ? newText : newText.replace(/"(\d+[GM](?:iB)?)"/g, '$1') };
}

function podSetOf({ kubernetes }: Cluster, store: Instance): PodSet | undefined {
  return kubernetes?.podSets.find(({ pods }) => pods === store.node);
}

/** Returns each place where a manifest requests or limits the memory or the volume of these Pods. */
function podSizes({ pods, container }: PodSet, part: Part): ScalarNode[] {
  if (part === 'memory')
    return [...new Set([container.limits.memory, container.requests.memory])].flatMap((size) => size ?? []);
  const maps = [...['limits', 'requests'].map((name) => asMap(find(pods, name)?.value)), dataVolume(pods)];
  return maps.flatMap((map) => asScalar(find(map, 'storage')?.value) ?? []);
}

function scaleQuantity(scalar: ScalarNode, factor: number): readonly Edit[] {
  const bytes = parseKubernetesQuantity(scalar.text);
  if (!bytes) return [];
  const text = kubernetesSize(Math.round(bytes * factor));
  return scalar.style === 'plain' ? [{ at: scalar, newText: text }] : replaceScalar(scalar, text);
}
