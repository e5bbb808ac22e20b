/** Annotations that TiDB Operator reads: which ordinals of a StatefulSet are to be left out. */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import type { MapNode } from '../../../../base/text/tree/node';
import { asMap, asScalar, entries, find } from '../../../../base/text/tree/walk';
import { problem } from '../problem';
import { valuePlace } from './component';

const slots = /^(?:pd|tidb|tikv|tiflash|tiproxy|ticdc)\.tidb\.pingcap\.com\/delete-slots$/;
/** A qualified name of Kubernetes: an optional DNS prefix, then at most 63 characters. */
const qualified =
  /^(?:[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?)*\/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

const deleteSlots = tr(
  'The slots to delete are “{text}”, which is not a JSON list of ordinals, so TiDB Operator stops working on the cluster. Write them as "[1, 2]".',
);
const badKey = tr(
  '“{text}” is not a name that Kubernetes accepts for an annotation. Use letters, digits, “-”, “_” and “.”.',
);

export function checkAnnotations(root: MapNode): Finding[] {
  const annotations = asMap(find(asMap(find(root, 'metadata')?.value), 'annotations')?.value);
  if (annotations === undefined) return [];
  return entries(annotations).flatMap((pair) => {
    const key = pair.key.text;
    const path = `metadata.annotations.${key}`;
    if (pair.key.template) return [];
    if (!qualified.test(key)) {
      return [problem('operator/annotation', pair.key, badKey, { text: key }, 'metadata.annotations')];
    }
    const scalar = asScalar(pair.value);
    if (!slots.test(key) || scalar?.template || isOrdinals(scalar?.text ?? '')) return [];
    const args = { text: scalar?.text ?? '' };
    return [problem('operator/annotation', valuePlace(pair), deleteSlots, args, path)];
  });
}

/** A JSON list of 32-bit integers; Go reads `null` as the empty one. */
function isOrdinals(text: string): boolean {
  try {
    const value: unknown = JSON.parse(text);
    if (value === null) return true;
    return Array.isArray(value) && value.every((item) => Number.isInteger(item) && (item | 0) === item);
  } catch {
    return false;
  }
}
