/** Builds examples of maps and lists from the examples of their keys. */

import { childOf, type KeyNode } from './key-spec';

/** The name that replaces `*` in an example, by the path of its parent key. */
const wildcardNames: Readonly<Record<string, string>> = {
  hosts: '10.0.1.1',
  'hosts.*.labels': 'zone',
  formulas: 'space_amplification',
  'events[].config': 'schedule.max-store-down-time',
};

/** Returns the keys of a map's example: `wanted` or else the first one, and those that must stand beside it. */
export function exampleKeys({ spec, children }: KeyNode, wanted?: string): string[] {
  const path = spec?.path ?? '';
  const step = wanted ?? [...children.keys()][0] ?? '*';
  const key = step === '*' ? (wildcardNames[path] ?? step) : step;
  const others = (spec?.requiredKeys ?? [])
    .map((one) => one.split('|'))
    .flatMap((keys) => (keys.includes(key) ? key : keys.slice(0, 1)));
  return [...new Set([...others, key])];
}

/** Returns an example of a node's value in YAML's flow style. It contains the key to which `steps` lead. */
export function exampleOf(node: KeyNode | undefined, [step, ...rest]: readonly string[] = []): string {
  if (node === undefined) return '';
  if (node.spec?.example !== undefined) return node.spec.example;
  if (node.item !== undefined) return `[${exampleOf(node.item, rest)}]`;
  const pairs = exampleKeys(node, step).map((key) => `${key}: ${exampleOf(childOf(node, key), rest)}`);
  return `{ ${pairs.join(', ')} }`;
}
