/** Detects whether a file is a plan. */

import { nearest } from '../../../base/findings/nearest';
import type { ParsedFile } from '../../../base/text/tree/node';
import { asMap, entries, find, mapAt } from '../../../base/text/tree/walk';
import { pathsOfKey } from './key-paths';
import { planTree } from './keys';

/** The top-level keys of a plan that other files rarely have in combination. */
const distinctiveKeys = [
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
 * needs two distinctive keys, and one of them must be `workload` or `objectives` with a known key inside.
 */
export function isPlan(parsed: ParsedFile): boolean {
  const root = asMap(parsed.documents[0]?.root);
  // A file with `apiVersion` is a Kubernetes manifest.
  if (root === undefined || find(root, 'apiVersion') !== undefined) return false;
  const keys = entries(root).map((pair) => pair.key.text);
  if (/\.plan\.ya?ml$/i.test(parsed.path)) {
    const knownKeys = [...planTree.children.keys()];
    if (keys.some((key) => nearest(key, knownKeys) !== undefined)) return true;
    // All keys may lack their section. The files of many other tools have a `name`, so that alone proves nothing.
    return keys.some((key) => key !== 'name') && keys.every((key) => pathsOfKey(key).length > 0);
  }
  const presentDistinctiveKeys = distinctiveKeys.filter((key) => keys.includes(key));
  const hasPlanSection = (['workload', 'objectives'] as const).some((section) => {
    const sectionMap = mapAt(root, section);
    const knownKeys = planTree.children.get(section)?.children;
    return (
      sectionMap !== undefined && entries(sectionMap).some((pair) => knownKeys?.has(pair.key.text) === true)
    );
  });
  return hasPlanSection && presentDistinctiveKeys.length >= 2;
}
