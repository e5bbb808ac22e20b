import { defaultMergeBytes } from '../../base/facts/region-size';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { mib } from '../../base/units/factors';
import type { Cluster } from '../cluster/cluster';
import { findPath } from '../formats/keys';
import { componentMaps } from './component-maps';

/** Returns the size in bytes up to which PD merges Regions of different tables, or undefined if that is disabled. */
export function mergeBytes(cluster: Cluster): number | undefined {
  const dumpedConfig = cluster.running?.state.config;
  // The configuration of the running PD, from a dump, overrides the files.
  const maps = [...(dumpedConfig === undefined ? [] : [dumpedConfig]), ...componentMaps(cluster, 'pd')];
  const scheduleSetting = (key: string) =>
    maps
      .map((map) => asScalar(findPath(map, `schedule.${key}`)?.value)?.text)
      .find((text) => text !== undefined);
  if (booleanOf(scheduleSetting('enable-cross-table-merge') ?? 'true') === false) return undefined;
  const statedMib = scheduleSetting('max-merge-region-size');
  const statedBytes = statedMib === undefined ? Number.NaN : Number(statedMib) * mib;
  const effectiveBytes = Number.isFinite(statedBytes)
    ? statedBytes
    : defaultMergeBytes(cluster.version.value);
  return effectiveBytes > 0 ? effectiveBytes : undefined;
}
