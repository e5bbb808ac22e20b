import { tr } from '../../base/messages/message';
import { setLabelValue } from '../../edits/label-edits';
import { labelSlipsOf } from '../../input/cluster/slips/find';
import { choiceFix, related } from '../messages';
import type { Rule } from '../rule';

const messages = {
  typo: tr('The {key} {value} occurs nowhere else, and is nearly the same as {meant}. Did you mean {meant}?'),
  subnet: tr(
    'This machine has the {key} {value}, but the others in {subnet}.x have {meant}. Did you mean {meant}?',
  ),
  meant: tr('The usual value, {meant}.'),
  rename: tr('Change {value} to {meant}'),
};

/** Reports a label value that the rest of the cluster makes unlikely, such as `sh_b` beside `sh-b`. */
export const valueSlip: Rule = {
  code: 'labels/value-slip',
  severity: 'warning',
  onFragments: true,
  title: tr('A label value that looks like a typo'),
  check: function* (cluster) {
    for (const { labels, meant, subnet } of labelSlipsOf(cluster)) {
      const [{ key, value, valueAt }] = labels;
      const args = { key, value, meant: meant[0].value, ...(subnet && { subnet }) };
      yield {
        at: valueAt,
        template: subnet === undefined ? messages.typo : messages.subnet,
        args,
        related: [related(meant[0].valueAt, messages.meant, args)],
        fixes: meant.flatMap((right) =>
          choiceFix(
            messages.rename,
            { value, meant: right.value },
            labels.map((label) => setLabelValue(label, right.value)),
          ),
        ),
      };
    }
  },
};
