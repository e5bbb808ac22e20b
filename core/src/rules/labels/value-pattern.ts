import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { isTemplate } from '../../base/text/yaml/templates';
import type { Instance, Label } from '../../input/cluster/cluster';
import type { Rule } from '../rule';

/** Returns true if a value matches TiKV's pattern. An empty value matches, and counts as no label. */
function isLabelValue(value: string): boolean {
  return /^[-A-Za-z0-9_./]*$/.test(value);
}

function invalidLabels({ labels }: Instance): readonly Label[] {
  return labels.filter(({ value }) => !isLabelValue(value) && !isTemplate(value));
}

const cachedForEachStore = rememberedEach<Instance, readonly Label[]>();

export const valuePattern: Rule = {
  code: 'labels/value-pattern',
  severity: 'error',
  onFragments: true,
  title: tr('A label value that TiKV refuses'),
  check: function* (_, context) {
    const stores = [...context.tikv, ...context.ofRole('tiflash')];
    for (const label of concat(cachedForEachStore(stores, '', invalidLabels))) {
      yield {
        at: label.valueAt,
        template: tr(
          '“{value}” cannot be the value of label {key}: TiKV does not start with it. Use letters, digits and - _ . /',
        ),
        args: { value: label.value, key: label.key },
      };
    }
  },
};
