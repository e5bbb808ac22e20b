import type { YamlNode } from '../tree/node';
import { entries, resolve } from '../tree/walk';

/** A node as one line of YAML, with aliases and merges resolved. Plain scalars stay as written: `1.0` is not `1`. */
export function flowText(node: YamlNode | undefined): string {
  const found = resolve(node);
  if (found === undefined) return 'null';
  if (found.kind === 'sequence') return `[${found.items.map(flowText).join(', ')}]`;
  if (found.kind === 'map')
    return `{ ${entries(found)
      .map(({ key, value }) => `${flowText(key)}: ${flowText(value)}`)
      .join(', ')} }`;
  return found.style === 'plain' && /^[\w./+~-]+$/.test(found.text) ? found.text : JSON.stringify(found.text);
}
