/**
 * Reads labels in the text form of old inventories and flags, `zone=z1,host=h1`, or in a list of such texts. No
 * server accepts this form, but its meaning is clear.
 */

import type { Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asScalar, resolve } from '../../../base/text/tree/walk';
import type { WrittenLabel } from '../../cluster/label';

/** Returns the labels in a text or a list of texts, or undefined if any part is not a label. */
export function textLabels(node: YamlNode | undefined): readonly WrittenLabel[] | undefined {
  const found = resolve(node);
  const items = found?.kind === 'sequence' ? found.items : [found];
  const labels = items.flatMap((item) => {
    const scalar = asScalar(item);
    return scalar === undefined || scalar.template ? [undefined] : pairsOf(scalar);
  });
  const known = labels.filter((label) => label !== undefined);
  return known.length === 0 || known.length < labels.length ? undefined : known;
}

function pairsOf(scalar: ScalarNode): readonly (WrittenLabel | undefined)[] {
  const { block, from, to, text } = scalar;
  // Find the text within its quotes. If escapes prevent that, the whole scalar is the place.
  const start = block.text.slice(from, to).indexOf(text);
  let behind = 0;
  return text.split(',').map((written) => {
    const at = behind;
    behind += written.length + 1;
    const [, key = '', value = ''] = /^\s*([\w./-]+)\s*[=:]\s*([\w./-]+)\s*$/.exec(written) ?? [];
    if (key === '') return undefined;
    const place = (part: string, offset: number): Place =>
      start < 0
        ? scalar
        : { block, from: from + start + at + offset, to: from + start + at + offset + part.length };
    return {
      key,
      value,
      keyAt: place(key, written.indexOf(key)),
      valueAt: place(value, written.trimEnd().length - value.length),
    };
  });
}
