import type { YamlNode } from '../../base/text/tree/node';
import { asScalar, resolve } from '../../base/text/tree/walk';
import type { ConfigMap } from './maps';
import type { Setting } from './setting';
import { amountOfText } from './value';

/**
 * Returns whether two values of a setting are equivalent, such as `1h` and `60m`, or `zone,host` and `[zone, host]`.
 * A value that has no text form, such as a map, cannot be compared and counts as equivalent.
 */
export function sameValue({ entry, key }: Setting, other: YamlNode, config: ConfigMap): boolean {
  const [text, otherText] = [valueText(entry.value), valueText(other)];
  if (text === undefined || otherText === undefined) return true;
  if (text === otherText) return true;
  const [amount, otherAmount] = [amountOfText(text, key, config), amountOfText(otherText, key, config)];
  if (amount !== undefined && otherAmount !== undefined) return amount === otherAmount;
  // Case matters only in free text.
  return text.toLowerCase() === otherText.toLowerCase() && key.type !== 'string' && key.type !== 'string[]';
}

/** Returns a scalar's text, or a list's items joined by commas. Returns undefined for a map. */
export function valueText(node: YamlNode | undefined): string | undefined {
  const resolvedNode = resolve(node);
  if (resolvedNode?.kind === 'scalar')
    return resolvedNode.text
      .split(',')
      .map((part) => part.trim())
      .join(',');
  if (resolvedNode?.kind !== 'sequence') return undefined;
  return resolvedNode.items.map((item) => asScalar(item)?.text ?? '').join(',');
}
