import type { Fix } from '../../base/findings/finding';
import { tr, trAs } from '../../base/messages/message';
import type { YamlNode } from '../../base/text/tree/node';
import { asSequence } from '../../base/text/tree/walk';
import { related, safeFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

export const duplicateLevel: Rule = {
  code: 'labels/duplicate-level',
  severity: 'information',
  title: tr('A location label is listed twice'),
  check: function* (cluster, context) {
    for (const { pair } of findSetting(cluster, context, 'pd', 'replication.location-labels')) {
      const seen = new Map<string, (typeof items)[number]>();
      const items = asSequence(pair.value)?.items ?? [];
      for (const [index, item] of items.entries()) {
        if (item.kind !== 'scalar') continue;
        const first = seen.get(item.text.toLowerCase());
        if (first === undefined) seen.set(item.text.toLowerCase(), item);
        else {
          yield {
            at: item,
            template: tr(
              '{level} is in location-labels already, and has no effect again. Remove it, or write the level that you meant.',
            ),
            args: { level: item.text },
            fixes: withoutItem(items, index),
            related: [related(first, trAs('occurrence', 'The first one.'))],
          };
        }
      }
    }
  },
};

/** Returns a fix that removes a list item with its comma or line. There is none if that would remove a comment. */
function withoutItem(items: readonly YamlNode[], index: number): Fix[] {
  const [before, item] = [items[index - 1], items[index]];
  if (before === undefined || item === undefined || before.block !== item.block) return [];
  const at = { block: item.block, from: before.to, to: item.to };
  if (/[#\\]/.test(at.block.text.slice(at.from, at.to))) return [];
  return safeFix(tr('Remove the repetition'), {}, [{ at, newText: '' }]);
}
