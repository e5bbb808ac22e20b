/** Writes memory sizes into a TiUP topology or a manifest, in as few places as possible. */

import { groupBy } from '../../../base/collections/maps';
import type { Edit } from '../../../base/findings/finding';
import { insertKey, replaceScalar, setPath } from '../../../base/text/edit/edit';
import { setTomlValue } from '../../../base/text/edit/toml-edit';
import { asMap, asScalar, find } from '../../../base/text/tree/walk';
import { gib, mib } from '../../../base/units/factors';
import { setAllShared } from '../../../edits/set-shared';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';
import { tomlSourceScalarOf } from '../../../input/formats/operator/config/config';
import { isTiUP } from '../../settings';

/** A new size for a setting. `key` is a key of the instance's configuration, or `processLimitKey`. */
export interface NewSize {
  readonly instance: Instance;
  readonly key: string;
  readonly bytes: number;
  /** The value to write, for a setting that is no size. */
  readonly count?: number;
}

/** The pseudo-key for TiUP's `resource_control.memory_limit`, which is not in the configuration. */
export const processLimitKey = 'memory_limit';

type Sizes = readonly [NewSize, ...NewSize[]];

/**
 * Returns the edits that write the sizes. A size goes into `server_configs` if all instances that inherit the setting
 * need the same value. Otherwise it goes into each instance.
 */
export function writeSizes(cluster: Cluster, sizes: readonly NewSize[]): Edit[] {
  const root = asMap(cluster.root);
  const inherited = sizes.filter(({ instance, key }) => key !== processLimitKey && !ownValue(instance, key));
  const sharedGroups = [
    ...groupBy(inherited, ({ instance, key }) => `${instance.role} ${key}`).values(),
  ].filter(
    (group) => isTiUP(cluster) && root?.block.path === cluster.path && isSameForAllInheritors(cluster, group),
  );
  const sharedSizes = new Set(sharedGroups.flat());
  const edits: Edit[] = [];
  const newSharedValues: Record<string, Record<string, string | number>> = {};
  for (const [size] of sharedGroups) {
    const { instance, key } = size;
    const oldValue = asScalar(findPath(sharedConfig(cluster, instance.role), key)?.value);
    if (oldValue === undefined)
      newSharedValues[instance.role] = { ...newSharedValues[instance.role], [key]: textOf(size) };
    else edits.push(...replaceScalar(oldValue, textOf(size)));
  }
  const instanceSizes = sizes.filter((size) => !sharedSizes.has(size));
  for (const group of groupBy(instanceSizes, targetNodeOf).values())
    edits.push(...writeToInstance(cluster, group));
  return root === undefined ? edits : [...edits, ...setAllShared(root, newSharedValues)];
}

/** Returns true if all instances that inherit a key get the same new size. `sizes` are for one role and one key. */
function isSameForAllInheritors({ instances }: Cluster, sizes: Sizes): boolean {
  const [first] = sizes;
  const inheritors = instances.filter((one) => one.role === first.instance.role && !ownValue(one, first.key));
  return inheritors.length === sizes.length && sizes.every((size) => textOf(size) === textOf(first));
}

/** Returns the instance's map in which the key belongs. */
function mapForKey({ node, config }: Instance, key: string) {
  return asMap(key === processLimitKey ? find(asMap(node), 'resource_control')?.value : config);
}

/** Returns the value that the instance itself sets for the key, or undefined if it sets none. */
function ownValue(instance: Instance, key: string) {
  return asScalar(findPath(mapForKey(instance, key), key)?.value);
}

/** Returns the YAML node that holds a setting, or would hold it. The Pods of one set share that node. */
function targetNodeOf({ instance, key }: NewSize) {
  return ownValue(instance, key) ?? mapForKey(instance, key) ?? instance.node;
}

/** Returns the edits for one instance or set of Pods. If a key has several sizes, the smallest is written. */
function writeToInstance(cluster: Cluster, sizes: Sizes): readonly Edit[] {
  const [{ instance, key }] = sizes;
  const [map, oldValue] = [mapForKey(instance, key), ownValue(instance, key)];
  // The sizes are sorted from large to small, and the last entry of a key wins.
  const values = Object.fromEntries(
    [...sizes].sort((a, b) => b.bytes - a.bytes).map((size) => [size.key, textOf(size)]),
  );
  if (map === undefined) {
    const instanceMap = isTiUP(cluster) ? asMap(instance.node) : undefined;
    return instanceMap
      ? setPath(instanceMap, [key === processLimitKey ? 'resource_control' : 'config'], values)
      : [];
  }
  const embeddedToml = tomlSourceScalarOf(map);
  return Object.entries(values).flatMap(([path, value]) => {
    if (embeddedToml !== undefined) return setTomlValue(embeddedToml, path.split('.'), value);
    if (oldValue !== undefined) return replaceScalar(oldValue, value);
    // Write a dotted key for TiUP, but nested maps in a manifest, where a dot does not separate sections.
    return isTiUP(cluster) ? insertKey(map, path, value) : setPath(map, path.split('.'), value);
  });
}

/**
 * Rounds a size down, and formats it for the program that reads it: `16G` for systemd, `16GiB` for TiKV, and bytes
 * for the other components.
 */
export function textOf({ instance, key, bytes, count }: NewSize): string | number {
  if (count !== undefined) return count;
  const step = bytes >= 8 * gib ? gib : 64 * mib;
  // One byte is added so that a floating-point error does not cost a whole step.
  const roundedBytes = Math.floor((bytes + 1) / step) * step;
  const [amount, unit] = roundedBytes % gib === 0 ? [roundedBytes / gib, 'G'] : [roundedBytes / mib, 'M'];
  if (key === processLimitKey) return `${amount}${unit}`;
  return instance.role === 'tikv' ? `${amount}${unit}iB` : roundedBytes;
}
