/**
 * Implements labels on key ranges: `schedule=deny`, `merge_option=deny`, and TiDB's table attributes. Source: tikv/pd
 * pkg/schedule/labeler.
 */
import type { RegionLabels } from '../model/cluster-view';
import type { Region } from '../model/region';
import { covers, cutsInside, cutsOf, type KeyRange, segmentOf } from '../ranges';

export interface RegionLabelRule {
  readonly id: string;
  /** If two rules set the same label, the rule with the higher index wins. */
  readonly index: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly ranges: readonly KeyRange[];
}

/**
 * Returns an object that looks up a Region's labels. The key space is cut wherever a rule's range starts or ends, so
 * that the labels are constant within each segment.
 */
export function regionLabels(rules: readonly RegionLabelRule[]): RegionLabels {
  const sorted = [...rules].sort((a, b) => a.index - b.index);
  const segments = cutsOf(sorted.flatMap(({ ranges }) => ranges)).map((startKey) => {
    const labels = sorted
      .filter(({ ranges }) => ranges.some((range) => covers(range, startKey)))
      .map((rule) => rule.labels);
    return { startKey, labels: Object.assign({}, ...labels) as Readonly<Record<string, string>> };
  });
  return {
    labelOf: ({ startKey, endKey }, key) => segmentOf(segments, startKey, endKey)?.labels[key] ?? '',
    splitKeys: (startKey, endKey) => cutsInside(segments, startKey, endKey),
  };
}

/** Returns true if the Region has the label `schedule=deny`. PD then only repairs it; schedulers and merges skip it. */
export function isSchedulingDenied(labels: RegionLabels, region: Region): boolean {
  return labels.labelOf(region, 'schedule') === 'deny';
}
