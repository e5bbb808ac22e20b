import { concat } from '../../base/collections/concat';
import { cached } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { isTemplate } from '../../base/text/yaml/templates';
import { setLabelValue } from '../../edits/label-edits';
import type { Instance, Label } from '../../input/cluster/cluster';
import { deferredFix } from '../messages';
import type { Fix, Rule } from '../rule';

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
    const invalid = concat(cachedForEachStore(stores, '', invalidLabels));
    if (invalid.length === 0) return;
    const labels = [...stores, ...context.ofRole('tidb')].flatMap((instance) => instance.labels);
    const fixes = new Map<string, Fix>();
    for (const label of invalid) {
      yield {
        at: label.valueAt,
        template: tr(
          '“{value}” cannot be the value of label {key}: TiKV does not start with it. Use letters, digits and - _ . /',
        ),
        args: { value: label.value, key: label.key },
        fixes: [cached(fixes, `${label.key}=${label.value}`, () => validValueFix(label, labels))],
      };
    }
  },
};

/** Returns a fix that rewrites the value wherever it stands, so that its location stays one. */
function validValueFix({ key, value }: Label, labels: readonly Label[]): Fix {
  const ofKey = labels.filter((label) => label.key === key);
  const values = [...new Set(ofKey.map((label) => label.value))];
  const dashed = value.replace(/[^-\w./]+/g, '-').replace(/^-|-$/g, '');
  let numbered = `${key}-${values.indexOf(value) + 1}`;
  while (values.includes(numbered)) numbered += 'a';
  // Dashes for the letters of another script would give different locations one name.
  const meant = dashed === '' || /[^\P{L}A-Za-z]/u.test(value) ? numbered : dashed;
  const edits = () => ofKey.flatMap((label) => (label.value === value ? setLabelValue(label, meant) : []));
  return deferredFix(tr('Change {value} to {meant}'), edits, { value, meant });
}
