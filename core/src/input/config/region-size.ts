import { defaultRegionBytes } from '../../base/facts/region-size';
import type { MapNode } from '../../base/text/tree/node';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import type { Cluster } from '../cluster/cluster';
import { configEntries } from '../formats/keys';
import { sharedConfig } from './component-maps';

/** The size at which TiKV splits a Region: `coprocessor.region-split-size`, else the version's default. Bytes. */
export function regionSplitBytes(cluster: Cluster): number {
  return statedSplitBytes(cluster) ?? defaultRegionBytes(cluster.version.value);
}

/** What the files set, in bytes; absent where they leave it to the version. */
export function statedSplitBytes(cluster: Cluster): number | undefined {
  // All stores should have the same, so the first speaks for them. Its own setting outranks the shared one.
  const first = cluster.instances.find(({ role }) => role === 'tikv');
  return splitBytesIn(asMap(first?.config)) ?? splitBytesIn(sharedConfig(cluster, 'tikv'));
}

function splitBytesIn(map: MapNode | undefined): number | undefined {
  if (map === undefined) return undefined;
  const setting = configEntries(map).find(({ key }) => key === 'coprocessor.region-split-size');
  const bytes = parseReadableSize(asScalar(setting?.value)?.text ?? '');
  return bytes === 0 ? undefined : bytes;
}
