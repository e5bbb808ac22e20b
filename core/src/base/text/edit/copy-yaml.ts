/** A node as new YAML text, with aliases written out and without comments. */

import type { YamlNode } from '../tree/node';
import { entries, resolve } from '../tree/walk';
import { doubleQuoted, stringText } from './render';

/** The new text of the scalar at a dotted path; undefined keeps it. */
export type Replace = (path: string, text: string) => string | undefined;

/** The copy on one line. Plain scalars stay plain, because quotes would change their type. */
export function copyInFlow(source: YamlNode | undefined, replace?: Replace, path: string[] = []): string {
  const node = resolve(source);
  if (node === undefined) return 'null';
  if (node.kind === 'sequence')
    return `[${node.items.map((item) => copyInFlow(item, replace, path)).join(', ')}]`;
  if (node.kind === 'map') {
    const pairs = entries(node).map(
      ({ key, value }) => `${copyInFlow(key)}: ${copyInFlow(value, replace, [...path, key.text])}`,
    );
    return `{ ${pairs.join(', ')} }`;
  }
  const text = replace?.(path.join('.'), node.text) ?? node.text;
  if (node.style !== 'plain' || node.tag !== undefined || /[,[\]{}\n]/.test(text)) return doubleQuoted(text);
  return text === node.text ? text : stringText(text);
}

/** The lines of the copy. Each map keeps its style. */
export function copyLines(source: YamlNode | undefined, replace?: Replace, path: string[] = []): string[] {
  const node = resolve(source);
  if (node?.kind !== 'map' || node.flow) return [copyInFlow(node, replace, path)];
  return entries(node).flatMap(({ key, value }) => {
    const inner = resolve(value);
    const lines = copyLines(inner, replace, [...path, key.text]);
    return inner?.kind === 'map' && !inner.flow
      ? [`${copyInFlow(key)}:`, ...lines.map((line) => `  ${line}`)]
      : [`${copyInFlow(key)}: ${lines[0]}`];
  });
}
