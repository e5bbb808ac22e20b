/** Reads the labels of an instance, in every spelling that TiUP passes on. */

import type { MapNode } from '../../../base/text/tree/node';
import { asScalar } from '../../../base/text/tree/walk';
import type { Label } from '../../cluster/cluster';
import type { LabelHome } from '../../cluster/label';
import { findBelow, findPath } from '../keys';
import { isString } from './decode';
import { textLabels } from './text-labels';

/**
 * Returns the labels below `path` (`server.labels`), or in a string at that path. Entries without a scalar value are
 * skipped.
 */
export function readLabels(map: MapNode | undefined, path: string, where: LabelHome): Label[] {
  const labels: Label[] = [];
  const found = findBelow(map, path);
  if (found.length === 0) {
    const texts = textLabels(findPath(map, path)?.value) ?? [];
    return texts.map((label) => ({ ...label, notString: false, where }));
  }
  for (const { pair, value, rest } of found) {
    const scalar = asScalar(value);
    if (scalar === undefined) continue;
    labels.push({
      key: rest,
      value: scalar.text,
      keyAt: pair.key,
      valueAt: scalar,
      notString: !isString(scalar),
      where,
    });
  }
  return labels;
}

/** Returns `own` plus the inherited labels whose keys it lacks, as TiUP merges `server_configs` into `config`. */
export function mergeLabels(own: readonly Label[], inherited: readonly Label[]): readonly Label[] {
  if (inherited.length === 0) return own;
  const keys = new Set(own.map((label) => label.key));
  return [...own, ...inherited.filter((label) => !keys.has(label.key))];
}
