import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { related, relatedForFirstFew, safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

export const valueNotString: Rule = {
  code: 'labels/value-not-string',
  severity: 'error',
  onFragments: true,
  title: tr('A label value that is not a string'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    // The empty string is an extra cache key, which this rule does not need.
    const labels = concat(
      cachedForEachStore([...context.tikv, ...context.ofRole('tiflash')], '', nonStringLabels),
    );
    const [first, ...others] = labels;
    if (first === undefined) return;
    yield {
      at: first.valueAt,
      template: messages.notString,
      args: { key: first.key, value: first.value, count: labels.length },
      related: relatedForFirstFew(others, (label) => related(label.valueAt, messages.alsoNotString)),
      fixes: safeFix(messages.quote, { count: labels.length }, labels.map(quoteEdit)),
    };
  },
};

const cachedForEachStore = rememberedEach<Instance, readonly Label[]>();

function nonStringLabels({ labels }: Instance): Label[] {
  return labels.filter(({ notString, value }) => notString && value !== '');
}

const messages = {
  notString: tr(
    'The value {value} of label {key} is not a string here, and TiUP refuses it. Put it in quotes: "{value}".',
  ),
  alsoNotString: tr('This is not a string either.'),
  quote: tr('Put label values in quotes ({count})'),
};

/** Returns an edit that quotes the source text, so that `01` does not become `"1"`. */
function quoteEdit(label: Label): Edit {
  const { block, from, to } = label.valueAt;
  return { at: label.valueAt, newText: JSON.stringify(block.text.slice(from, to)) };
}
