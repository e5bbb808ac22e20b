import { defaultMergeBytes } from '../../base/facts/region-size';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import type { Cluster } from '../cluster/cluster';
import { findPath } from '../formats/keys';
import { componentMaps } from './component-maps';

const mib = 1024 ** 2;

/** Returns the size in bytes up to which PD merges Regions of different tables, or undefined if that is disabled. */
export function mergeBytes(cluster: Cluster): number | undefined {
  const running = cluster.running?.state.config;
  const maps = [...(running === undefined ? [] : [running]), ...componentMaps(cluster, 'pd')];
  const text = (key: string) =>
    maps
      .map((map) => asScalar(findPath(map, `schedule.${key}`)?.value)?.text)
      .find((text) => text !== undefined);
  if (booleanOf(text('enable-cross-table-merge') ?? 'true') === false) return undefined;
  const stated = text('max-merge-region-size');
  const bytes = stated === undefined ? Number.NaN : Number(stated) * mib;
  const inForce = Number.isFinite(bytes) ? bytes : defaultMergeBytes(cluster.version.value);
  return inForce > 0 ? inForce : undefined;
}
