import { defaultRegionBytes } from '../../base/facts/region-size';
import type { MapNode } from '../../base/text/tree/node';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import type { Cluster } from '../cluster/cluster';
import { configEntries } from '../formats/keys';
import { sharedConfig } from './component-maps';

/** Returns the size in bytes at which TiKV splits a Region: `coprocessor.region-split-size`, or the version's default. */
export function regionSplitBytes(cluster: Cluster): number {
  return statedSplitBytes(cluster) ?? defaultRegionBytes(cluster.version.value);
}

/** Returns the split size that the files set, in bytes, or undefined if they set none. */
export function statedSplitBytes(cluster: Cluster): number | undefined {
  // All stores should have the same value, so only the first store is read. Its own setting overrides the shared
  // setting.
  const firstTikv = cluster.instances.find(({ role }) => role === 'tikv');
  return splitBytesIn(asMap(firstTikv?.config)) ?? splitBytesIn(sharedConfig(cluster, 'tikv'));
}

function splitBytesIn(map: MapNode | undefined): number | undefined {
  if (map === undefined) return undefined;
  const setting = configEntries(map).find(({ key }) => key === 'coprocessor.region-split-size');
  const bytes = parseReadableSize(asScalar(setting?.value)?.text ?? '');
  return bytes === 0 ? undefined : bytes;
}
