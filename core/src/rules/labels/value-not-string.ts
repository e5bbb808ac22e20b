import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { related, relatedAll, safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

export const valueNotString: Rule = {
  code: 'labels/value-not-string',
  severity: 'error',
  onFragments: true,
  title: tr('A label value that is not a string'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const labels = concat(eachStore([...context.tikv, ...context.ofRole('tiflash')], '', notStrings));
    const [first, ...others] = labels;
    if (first === undefined) return;
    yield {
      at: first.valueAt,
      template: messages.message,
      args: { key: first.key, value: first.value, count: labels.length },
      related: relatedAll(others, (label) => related(label.valueAt, messages.more)),
      fixes: safeFix(messages.quote, { count: labels.length }, labels.map(quote)),
    };
  },
};

const eachStore = rememberedEach<Instance, readonly Label[]>();

function notStrings({ labels }: Instance): Label[] {
  return labels.filter(({ notString, value }) => notString && value !== '');
}

const messages = {
  message: tr(
    'The value {value} of label {key} is not a string here, and TiUP refuses it. Put it in quotes: "{value}".',
  ),
  more: tr('No string either.'),
  quote: tr('Put label values in quotes ({count})'),
};

/** Returns an edit that quotes the source text, so that `01` does not become `"1"`. */
function quote(label: Label): Edit {
  const { block, from, to } = label.valueAt;
  return { at: label.valueAt, newText: JSON.stringify(block.text.slice(from, to)) };
}
