import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import type { Edit } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { removeTag } from '../../base/text/edit/edit';
import { sourceOf } from '../../base/text/tree/place';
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
      fixes: safeFix(messages.quote, { count: labels.length }, labels.flatMap(quoteEdits)),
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

/** Returns the edits that quote the source text, so that `01` does not become `"1"`. */
function quoteEdits({ valueAt }: Label): Edit[] {
  const source = sourceOf(valueAt);
  return [
    ...removeTag(valueAt),
    { at: valueAt, newText: /^["'|>]/.test(source) ? source : JSON.stringify(source) },
  ];
}
