/** Names the settings with which PD does not merge the Regions of small tables. */

import type { Config } from '../model/config';

export interface MergeSettings extends Pick<Config, 'keyType'> {
  readonly schedule: Pick<
    Config['schedule'],
    'mergeScheduleLimit' | 'maxMergeRegionSizeMib' | 'enableCrossTableMerge'
  >;
}

export interface MergeStopper {
  /** The key in PD's section `schedule`. */
  readonly key: 'merge-schedule-limit' | 'max-merge-region-size' | 'enable-cross-table-merge';
  /** 0 stops every merge, and false those of different tables. */
  readonly value: 0 | false;
}

/** Returns each setting that alone stops those merges. Source: tikv/pd pkg/schedule/checker/merge_checker.go. */
export function mergeStoppersOf({ keyType, schedule }: MergeSettings): MergeStopper[] {
  const stoppers: MergeStopper[] = [];
  if (schedule.mergeScheduleLimit === 0) stoppers.push({ key: 'merge-schedule-limit', value: 0 });
  if (schedule.maxMergeRegionSizeMib === 0) stoppers.push({ key: 'max-merge-region-size', value: 0 });
  if (keyType === 'table' && !schedule.enableCrossTableMerge)
    stoppers.push({ key: 'enable-cross-table-merge', value: false });
  return stoppers;
}
