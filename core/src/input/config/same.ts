/** Returns whether two values of a setting are equivalent, such as `1h` and `60m`, or `zone,host` and `[zone, host]`. */
import type { YamlNode } from '../../base/text/tree/node';
import { asScalar, resolve } from '../../base/text/tree/walk';
import type { ConfigMap } from './maps';
import type { Setting } from './setting';
import { amountOfText } from './value';

export function sameValue({ entry, key }: Setting, other: YamlNode, config: ConfigMap): boolean {
  const [one, two] = [valueText(entry.value), valueText(other)];
  if (one === undefined || two === undefined) return true;
  if (one === two) return true;
  const [a, b] = [amountOfText(one, key, config), amountOfText(two, key, config)];
  if (a !== undefined && b !== undefined) return a === b;
  return one.toLowerCase() === two.toLowerCase() && key.type !== 'string' && key.type !== 'string[]';
}

/** Returns a scalar's text, or a list's items joined by commas. Returns undefined for a map. */
export function valueText(node: YamlNode | undefined): string | undefined {
  const found = resolve(node);
  if (found?.kind === 'scalar')
    return found.text
      .split(',')
      .map((part) => part.trim())
      .join(',');
  if (found?.kind !== 'sequence') return undefined;
  return found.items.map((item) => asScalar(item)?.text ?? '').join(',');
}
