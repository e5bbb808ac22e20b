/** Detects whether a file is a plan. */

import { nearest } from '../../../base/findings/nearest';
import type { ParsedFile } from '../../../base/text/tree/node';
import { asMap, entries, find, mapAt } from '../../../base/text/tree/walk';
import { planTree } from './keys';

/** The top-level keys of a plan that other files rarely have in combination. */
const distinctive = [
  'workload',
  'observed',
  'objectives',
  'failures',
  'prices',
  'profile',
  'formulas',
] as const;

/**
 * Returns whether a file is a plan. A file named `*.plan.yaml` needs one plan key, possibly misspelt. Any other file
 * needs `workload` or `objectives` with a known key inside, and a second distinctive top-level key.
 */
export function isPlan(parsed: ParsedFile): boolean {
  const root = asMap(parsed.documents[0]?.root);
  if (root === undefined || find(root, 'apiVersion') !== undefined) return false;
  const keys = entries(root).map((pair) => pair.key.text);
  if (/\.plan\.ya?ml$/i.test(parsed.path)) {
    const known = [...planTree.children.keys()];
    return keys.some((key) => nearest(key, known) !== undefined);
  }
  const ours = distinctive.filter((key) => keys.includes(key));
  const surely = (['workload', 'objectives'] as const).some((section) => {
    const inner = mapAt(root, section);
    const known = planTree.children.get(section)?.children;
    return inner !== undefined && entries(inner).some((pair) => known?.has(pair.key.text) === true);
  });
  return surely && ours.length >= 2;
}
