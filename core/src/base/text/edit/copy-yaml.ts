/** Copies a parsed YAML node as new YAML text, with aliases expanded and without comments. */

import type { ScalarNode, YamlNode } from '../tree/node';
import { entries, resolve } from '../tree/walk';
import { doubleQuoted, stringText } from './render';

/** Returns the new text of the scalar at a dotted path, or undefined to keep the scalar. */
export type Replace = (path: string, text: string) => string | undefined;

/**
 * Returns a copy in flow style, on one line. Unquoted scalars stay unquoted where possible, because quotes would
 * change their type.
 */
export function copyInFlow(source: YamlNode | undefined, replace?: Replace, path: string[] = []): string {
  return writeInFlowStyle(source, path, (node, scalarPath) => {
    // A key has no path, and is never replaced.
    const text = (scalarPath && replace?.(scalarPath.join('.'), node.text)) ?? node.text;
    if (node.style !== 'plain' || node.tag !== undefined || /[,[\]{}\n]/.test(text))
      return doubleQuoted(text);
    return text === node.text ? text : stringText(text);
  });
}

/** Works like `copyInFlow`, but quotes all scalars except single words and numbers. `replace` may override a scalar. */
export function copyInFlowQuoted(
  source: YamlNode | undefined,
  replace?: (scalar: ScalarNode) => string | undefined,
): string {
  const isWord = ({ style, text }: ScalarNode) => style === 'plain' && /^[\w./+~-]+$/.test(text);
  return writeInFlowStyle(
    source,
    [],
    (node) => replace?.(node) ?? (isWord(node) ? node.text : doubleQuoted(node.text)),
  );
}

/** Writes a node in flow style. `write` returns the text of each scalar. It gets a path for values, but not for keys. */
function writeInFlowStyle(
  source: YamlNode | undefined,
  path: string[],
  write: (scalar: ScalarNode, path?: string[]) => string,
): string {
  const node = resolve(source);
  if (node === undefined) return 'null';
  if (node.kind === 'scalar') return write(node, path);
  if (node.kind === 'sequence')
    return `[${node.items.map((item) => writeInFlowStyle(item, path, write)).join(', ')}]`;
  const pairs = entries(node).map(
    ({ key, value }) => `${write(key)}: ${writeInFlowStyle(value, [...path, key.text], write)}`,
  );
  return `{ ${pairs.join(', ')} }`;
}

/** Returns the lines of the copy. Each map keeps its flow or block style. */
export function copyLines(source: YamlNode | undefined, replace?: Replace, path: string[] = []): string[] {
  const node = resolve(source);
  if (node?.kind !== 'map' || node.flow) return [copyInFlow(node, replace, path)];
  return entries(node).flatMap(({ key, value }) => {
    const resolvedValue = resolve(value);
    const lines = copyLines(resolvedValue, replace, [...path, key.text]);
    return resolvedValue?.kind === 'map' && !resolvedValue.flow
      ? [`${copyInFlow(key)}:`, ...lines.map((line) => `  ${line}`)]
      : [`${copyInFlow(key)}: ${lines[0]}`];
  });
}
