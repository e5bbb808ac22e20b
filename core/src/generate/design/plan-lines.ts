/** Rewrites a plan as new text, with some keys changed. */

import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { stringText } from '../../base/text/edit/render';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { asMap, asScalar, entries } from '../../base/text/tree/walk';

/** The YAML of the new values, keyed by `section` or `section.key`. Undefined removes a key. */
export type PlanChanges = Readonly<Record<string, string | undefined>>;

/** Returns the lines of the changed plan, one for each key of a section. Comments are lost. */
export function planLines(root: MapNode | undefined, changes: PlanChanges): string[] {
  const sections = new Map<string, string | Map<string, string>>();
  for (const { key, value } of filled(root)) {
    if (Object.hasOwn(changes, key.text)) {
      // A placeholder keeps the key's position. Copying the old value would be wasted work for a long catalogue.
      sections.set(key.text, '');
      continue;
    }
    const inner = asMap(value);
    const keys = new Map(filled(inner).map((pair) => [pair.key.text, copyInFlow(pair.value)]));
    sections.set(key.text, inner === undefined ? copyInFlow(value) : keys);
  }
  for (const [path, value] of Object.entries(changes)) {
    const [name = '', key] = path.split('.');
    const before = sections.get(name);
    const keys = typeof before === 'object' ? before : new Map<string, string>();
    if (key === undefined) sections.set(name, value ?? new Map());
    else {
      if (value === undefined) keys.delete(key);
      else keys.set(key, value);
      sections.set(name, keys);
    }
  }
  return [...sections].flatMap(([name, value]) => {
    if (typeof value === 'string') return [`${name}: ${value}`];
    const lines = [...value].map(([key, text]) => `  ${stringText(key)}: ${text}`);
    return lines.length === 0 ? [] : [`${name}:`, ...lines];
  });
}

function filled(map: MapNode | undefined): Pair[] {
  return (map === undefined ? [] : entries(map)).filter(
    ({ value }) => value !== undefined && asScalar(value)?.text !== '',
  );
}
