import type { ScalarNode, YamlNode } from '../tree/node';
import { entries, resolve } from '../tree/walk';

/**
 * A node as one line of YAML, with aliases and merges resolved. Plain scalars stay as written: `1.0` is not `1`.
 * `replace` may give other YAML for a scalar.
 */
export function flowText(
  node: YamlNode | undefined,
  replace?: (scalar: ScalarNode) => string | undefined,
): string {
  const found = resolve(node);
  const inner = (child: YamlNode | undefined) => flowText(child, replace);
  if (found === undefined) return 'null';
  if (found.kind === 'sequence') return `[${found.items.map(inner).join(', ')}]`;
  if (found.kind === 'map')
    return `{ ${entries(found)
      .map(({ key, value }) => `${inner(key)}: ${inner(value)}`)
      .join(', ')} }`;
  const isPlain = found.style === 'plain' && /^[\w./+~-]+$/.test(found.text);
  return replace?.(found) ?? (isPlain ? found.text : JSON.stringify(found.text));
}
