/** Labels as old inventories and flags have them: `zone=z1,host=h1`, also as a list. No server takes them, yet what is meant is plain. */

import type { Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asScalar, resolve } from '../../../base/text/tree/walk';
import type { WrittenLabel } from '../../cluster/label';

/** Nothing where this is no such text, or has anything else in it. */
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
  // Quotes shift the text; escapes hide it, and then the whole scalar is the place.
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
