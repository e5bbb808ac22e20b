import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { isTemplate } from '../../base/text/yaml/templates';
import type { Instance, Label } from '../../input/cluster/cluster';
import { exampleTopology, storesAt } from '../example';
import type { Rule } from '../rule';

const topology = (zone: string) =>
  exampleTopology({
    levels: 'zone',
    tikv: storesAt({ '10.0.1.1': 'zone: north', '10.0.2.1': 'zone: south', '10.0.3.1': `zone: ${zone}` }),
  });

/** TiKV's pattern of a label value. The empty value passes, and counts as none. */
function isLabelValue(value: string): boolean {
  return /^[-A-Za-z0-9_./]*$/.test(value);
}

function invalidLabels({ labels }: Instance): readonly Label[] {
  return labels.filter(({ value }) => !isLabelValue(value) && !isTemplate(value));
}

const eachStore = rememberedEach<Instance, readonly Label[]>();

export const valuePattern: Rule = {
  code: 'labels/value-pattern',
  severity: 'error',
  onFragments: true,
  title: tr('A label value that TiKV refuses'),
  why: tr(
    'TiKV does not start with a label value that does not match `^[-A-Za-z0-9_./]*$`: letters, digits, `-`, `_`, `.` and `/`; no blanks, commas or letters of other scripts.',
  ),
  sources: ['tikv/tikv: src/server/config.rs, validate_label_value'],
  example: { bad: topology('"far east"'), good: topology('far-east') },
  check: function* (_, context) {
    const stores = [...context.tikv, ...context.ofRole('tiflash')];
    for (const label of concat(eachStore(stores, '', invalidLabels))) {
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
