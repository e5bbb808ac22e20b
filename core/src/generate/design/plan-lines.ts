/** Rewrites a plan as new text, with some keys changed. */

import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { stringText } from '../../base/text/edit/render';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { asMap, asScalar, entries } from '../../base/text/tree/walk';
import type { PlanEntry } from '../../input/formats/plan/entries';

/** The YAML of the new values, keyed by `section` or `section.key`. Undefined removes a key. */
export type PlanChanges = Readonly<Record<string, string | undefined>>;

/** Converts plan entries to changes. An entry without a value removes its key. */
export function changesOf(planEntries: readonly PlanEntry[]): PlanChanges {
  return Object.fromEntries(planEntries.map(({ path, yaml }) => [path.join('.'), yaml || undefined]));
}

/**
 * Returns the lines of the changed plan. A section is a top-level key, and each key inside it gets one line. Comments
 * are lost.
 */
export function planLines(root: MapNode | undefined, changes: PlanChanges): string[] {
  // Maps a section's name to its YAML, either as one string or key by key. A section with no keys is not written.
  const sections = new Map<string, string | Map<string, string>>();
  for (const { key, value } of pairsWithValues(root)) {
    if (Object.hasOwn(changes, key.text)) {
      // `changes` replaces this whole section, so a placeholder is enough to keep its position. The old value may be a
      // long catalogue of machines, which is slow to copy.
      sections.set(key.text, '');
      continue;
    }
    const sectionMap = asMap(value);
    const yamlByKey = new Map(
      pairsWithValues(sectionMap).map((pair) => [pair.key.text, copyInFlow(pair.value)]),
    );
    sections.set(key.text, sectionMap === undefined ? copyInFlow(value) : yamlByKey);
  }
  for (const [path, value] of Object.entries(changes)) {
    const [name = '', key] = path.split('.');
    const oldSection = sections.get(name);
    const yamlByKey = typeof oldSection === 'object' ? oldSection : new Map<string, string>();
    if (key === undefined) sections.set(name, value ?? new Map());
    else {
      if (value === undefined) yamlByKey.delete(key);
      else yamlByKey.set(key, value);
      sections.set(name, yamlByKey);
    }
  }
  return [...sections].flatMap(([name, value]) => {
    if (typeof value === 'string') return [`${name}: ${value}`];
    const lines = [...value].map(([key, text]) => `  ${stringText(key)}: ${text}`);
    return lines.length === 0 ? [] : [`${name}:`, ...lines];
  });
}

function pairsWithValues(map: MapNode | undefined): Pair[] {
  return (map === undefined ? [] : entries(map)).filter(
    ({ value }) => value !== undefined && asScalar(value)?.text !== '',
  );
}
