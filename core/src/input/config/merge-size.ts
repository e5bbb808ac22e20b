import { defaultMergeBytes } from '../../base/facts/region-size';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { mib } from '../../base/units/factors';
import { type MergeStopper, mergeStoppersOf } from '../../engines/placement/checker/merge-stoppers';
import type { Cluster } from '../cluster/cluster';
import { findPath } from '../formats/keys';
import { componentMaps } from './component-maps';

export interface Merging {
  /** The settings that keep PD from merging the Regions of different tables. */
  readonly stoppers: readonly MergeStopper[];
  /** The size in bytes up to which PD merges Regions, once all `stoppers` are back at their defaults. */
  readonly bytes: number;
}

export function mergingOf(cluster: Cluster): Merging {
  const dumpedConfig = cluster.running?.state.config;
  // The configuration of the running PD, from a dump, overrides the files.
  const maps = [...(dumpedConfig === undefined ? [] : [dumpedConfig]), ...componentMaps(cluster, 'pd')];
  const setting = (path: string) =>
    maps.map((map) => asScalar(findPath(map, path)?.value)?.text).find((text) => text);
  // A number that no file gives is NaN, which stops nothing.
  const maxMergeRegionSizeMib = Number(setting('schedule.max-merge-region-size'));
  return {
    stoppers: mergeStoppersOf({
      keyType: setting('pd-server.key-type') ?? 'table',
      schedule: {
        maxMergeRegionSizeMib,
        mergeScheduleLimit: Number(setting('schedule.merge-schedule-limit')),
        enableCrossTableMerge: booleanOf(setting('schedule.enable-cross-table-merge')) !== false,
      },
    }),
    bytes: maxMergeRegionSizeMib > 0 ? maxMergeRegionSizeMib * mib : defaultMergeBytes(cluster.version.value),
  };
}

/** Returns the size in bytes up to which PD merges Regions of different tables, or undefined if that is disabled. */
export function mergeBytes(cluster: Cluster): number | undefined {
  const { stoppers, bytes } = mergingOf(cluster);
  return stoppers.length === 0 ? bytes : undefined;
}
