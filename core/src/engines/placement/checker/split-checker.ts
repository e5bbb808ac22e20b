/**
 * Splits a Region that crosses a boundary of a placement rule or of a Region label. A Region label, such as
 * `merge_option=deny`, applies to a key range, as a rule does. Source: checker/split_checker.go.
 */
import type { ClusterView } from '../model/cluster-view';
import type { Key } from '../model/key';
import type { Region } from '../model/region';
import { createSplitRegion } from '../operator/split-region';
import type { CheckerResult } from './check-result';

/**
 * Returns a split operator if one is needed. It splits at the labels' boundaries first. The resulting Regions are
 * checked again later, and are then split at the rules' boundaries.
 */
export function checkSplit(view: ClusterView, region: Region): CheckerResult {
  const { startKey, endKey } = region;
  const labelBoundaries = view.labels.splitKeys(startKey, endKey);
  if (labelBoundaries.length > 0) return split(view, region, 'labeler-split-region', labelBoundaries);
  if (!view.config.replication.enablePlacementRules) return {};
  const ruleBoundaries = view.rules.splitKeys(startKey, endKey);
  return ruleBoundaries.length === 0 ? {} : split(view, region, 'rule-split-region', ruleBoundaries);
}

function split(view: ClusterView, region: Region, description: string, keys: readonly Key[]): CheckerResult {
  const result = createSplitRegion({ view, region, description }, 'USEKEY', keys);
  if (result.ok) return { operator: result.operator };
  view.trace?.({ what: 'failed', scope: 'split-checker', code: result.error.code, figures: {} });
  return {};
}
