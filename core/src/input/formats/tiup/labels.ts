/** Reads the labels of an instance, in every spelling that TiUP passes on. */

import type { MapNode } from '../../../base/text/tree/node';
import { asScalar } from '../../../base/text/tree/walk';
import type { Label } from '../../cluster/cluster';
import type { LabelHome } from '../../cluster/label';
import { findBelow, findPath } from '../keys';
import { isString } from './decode';
import { textLabels } from './text-labels';

/**
 * Returns the labels at a dotted `path` such as `server.labels`. They may be keys below that path, or one string such
 * as `zone=z1,host=h1`. Labels without a scalar value are skipped. `where` names the part of the topology that holds
 * `map`.
 */
export function readLabels(map: MapNode | undefined, path: string, where: LabelHome): Label[] {
  const labels: Label[] = [];
  const labelPairs = findBelow(map, path);
  if (labelPairs.length === 0) {
    const labelsFromText = textLabels(findPath(map, path)?.value) ?? [];
    return labelsFromText.map((label) => ({ ...label, notString: false, where }));
  }
  for (const { pair, value, rest: labelKey } of labelPairs) {
    const scalar = asScalar(value);
    if (scalar === undefined) continue;
    labels.push({
      key: labelKey,
      value: scalar.text,
      keyAt: pair.key,
      valueAt: scalar,
      // TiUP passes an unquoted number or `on` to the process as a number or a boolean, not as a string.
      notString: !isString(scalar),
      where,
    });
  }
  return labels;
}

/**
 * Merges an instance's own labels with inherited ones. Its own labels win, as when TiUP merges `server_configs` into
 * `config`.
 */
export function mergeLabels(own: readonly Label[], inherited: readonly Label[]): readonly Label[] {
  if (inherited.length === 0) return own;
  const keys = new Set(own.map((label) => label.key));
  return [...own, ...inherited.filter((label) => !keys.has(label.key))];
}
