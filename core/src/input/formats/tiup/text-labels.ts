/**
 * Reads labels in the text form `zone=z1,host=h1`, or in a list of such texts. Old Ansible inventories and
 * command-line flags use this form. No server accepts it in a configuration file, but its meaning is clear.
 */

import type { Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asScalar, resolve } from '../../../base/text/tree/walk';
import type { WrittenLabel } from '../../cluster/label';

/** Returns the labels in a text or a list of texts, or undefined if any part is not a label. */
export function textLabels(node: YamlNode | undefined): readonly WrittenLabel[] | undefined {
  const resolved = resolve(node);
  const items = resolved?.kind === 'sequence' ? resolved.items : [resolved];
  const labels = items.flatMap((item) => {
    const scalar = asScalar(item);
    // A template expression such as `{{ labels }}` has no known value, so it is not a label.
    return scalar === undefined || scalar.template ? [undefined] : labelsInScalar(scalar);
  });
  const validLabels = labels.filter((label) => label !== undefined);
  return validLabels.length === 0 || validLabels.length < labels.length ? undefined : validLabels;
}

/** Parses the comma-separated parts of a text. A part that is not a label gives undefined. */
function labelsInScalar(scalar: ScalarNode): readonly (WrittenLabel | undefined)[] {
  const { block, from, to, text } = scalar;
  // Find where the text starts after any opening quote. If escapes prevent that, each key and value gets the place of
  // the whole scalar.
  const textStart = block.text.slice(from, to).indexOf(text);
  let nextPartStart = 0;
  return text.split(',').map((part) => {
    const partStart = nextPartStart;
    nextPartStart += part.length + 1;
    const [, key = '', value = ''] = /^\s*([\w./-]+)\s*[=:]\s*([\w./-]+)\s*$/.exec(part) ?? [];
    if (key === '') return undefined;
    const place = (word: string, offset: number): Place =>
      textStart < 0
        ? scalar
        : {
            block,
            from: from + textStart + partStart + offset,
            to: from + textStart + partStart + offset + word.length,
          };
    return {
      key,
      value,
      keyAt: place(key, part.indexOf(key)),
      valueAt: place(value, part.trimEnd().length - value.length),
    };
  });
}
