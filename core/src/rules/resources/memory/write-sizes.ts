/** Writes memory sizes into a TiUP topology or a manifest, in as few places as possible. */

import { groupBy } from '../../../base/collections/maps';
import type { Edit } from '../../../base/findings/finding';
import { insertKey, replaceScalar, setPath } from '../../../base/text/edit/edit';
import { setTomlValue } from '../../../base/text/edit/toml-edit';
import { asMap, asScalar, find } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';
import { tomlHostOf } from '../../../input/formats/operator/config/config';
import { setAllShared } from '../../set-shared';
import { isTiUP } from '../../settings';

/** A new size for a setting. `key` is a key of the instance's configuration, or `processLimit`. */
export interface NewSize {
  readonly instance: Instance;
  readonly key: string;
  readonly bytes: number;
}

/** TiUP's `resource_control.memory_limit`. */
export const processLimit = 'memory_limit';

type Sizes = readonly [NewSize, ...NewSize[]];

/**
 * Returns the edits. A size goes into `server_configs` if all instances that inherit it need the same value, and
 * otherwise into each instance.
 */
export function writeSizes(cluster: Cluster, sizes: readonly NewSize[]): Edit[] {
  const root = asMap(cluster.root);
  const inherited = sizes.filter(({ instance, key }) => key !== processLimit && !ownValue(instance, key));
  const shared = [...groupBy(inherited, ({ instance, key }) => `${instance.role} ${key}`).values()].filter(
    (same) => isTiUP(cluster) && root?.block.path === cluster.path && isForAll(cluster, same),
  );
  const written = new Set(shared.flat());
  const edits: Edit[] = [];
  const added: Record<string, Record<string, string | number>> = {};
  for (const [size] of shared) {
    const { instance, key } = size;
    const old = asScalar(findPath(sharedConfig(cluster, instance.role), key)?.value);
    if (old === undefined) added[instance.role] = { ...added[instance.role], [key]: textOf(size) };
    else edits.push(...replaceScalar(old, textOf(size)));
  }
  const own = sizes.filter((size) => !written.has(size));
  for (const same of groupBy(own, homeOf).values()) edits.push(...writeOwn(cluster, same));
  return root === undefined ? edits : [...edits, ...setAllShared(root, added)];
}

function isForAll({ instances }: Cluster, same: Sizes): boolean {
  const [first] = same;
  const readers = instances.filter((one) => one.role === first.instance.role && !ownValue(one, first.key));
  return readers.length === same.length && same.every((size) => textOf(size) === textOf(first));
}

function mapOf({ node, config }: Instance, key: string) {
  return asMap(key === processLimit ? find(asMap(node), 'resource_control')?.value : config);
}

function ownValue(instance: Instance, key: string) {
  return asScalar(findPath(mapOf(instance, key), key)?.value);
}

/** Returns the YAML node that holds a setting, or would hold it. The Pods of one set share that node. */
function homeOf({ instance, key }: NewSize) {
  return ownValue(instance, key) ?? mapOf(instance, key) ?? instance.node;
}

/** Returns the edits for one instance or set of Pods. If a key has several sizes, the smallest is written. */
function writeOwn(cluster: Cluster, sizes: Sizes): readonly Edit[] {
  const [{ instance, key }] = sizes;
  const [map, old] = [mapOf(instance, key), ownValue(instance, key)];
  const values = Object.fromEntries(
    [...sizes].sort((a, b) => b.bytes - a.bytes).map((size) => [size.key, textOf(size)]),
  );
  if (map === undefined) {
    const node = isTiUP(cluster) ? asMap(instance.node) : undefined;
    return node ? setPath(node, [key === processLimit ? 'resource_control' : 'config'], values) : [];
  }
  const toml = tomlHostOf(map);
  return Object.entries(values).flatMap(([path, value]) => {
    if (toml !== undefined) return setTomlValue(toml, path.split('.'), value);
    if (old !== undefined) return replaceScalar(old, value);
    // In a manifest's map, a dot does not separate sections.
    return isTiUP(cluster) ? insertKey(map, path, value) : setPath(map, path.split('.'), value);
  });
}

const [mib, gib] = [2 ** 20, 2 ** 30];

/** Rounds a size down and formats it for its reader: `16G` for systemd, `16GiB` for TiKV, and bytes for the others. */
function textOf({ instance, key, bytes }: NewSize): string | number {
  const step = bytes >= 8 * gib ? gib : 64 * mib;
  const whole = Math.floor((bytes + 1) / step) * step;
  const [amount, unit] = whole % gib === 0 ? [whole / gib, 'G'] : [whole / mib, 'M'];
  if (key === processLimit) return `${amount}${unit}`;
  return instance.role === 'tikv' ? `${amount}${unit}iB` : whole;
}
