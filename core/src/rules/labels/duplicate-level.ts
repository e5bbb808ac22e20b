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
  onFragments: true,
  title: tr('A location label is listed twice'),
  check: function* (cluster, context) {
    for (const { pair } of findSetting(cluster, context, 'pd', 'replication.location-labels')) {
      const firstItemByName = new Map<string, (typeof items)[number]>();
      const items = asSequence(pair.value)?.items ?? [];
      for (const [index, item] of items.entries()) {
        if (item.kind !== 'scalar') continue;
        const first = firstItemByName.get(item.text.toLowerCase());
        if (first === undefined) firstItemByName.set(item.text.toLowerCase(), item);
        else {
          yield {
            at: item,
            template: tr(
              '{level} is in location-labels already, and repeating it has no effect. Remove it, or write the level that you meant.',
            ),
            args: { level: item.text },
            fixes: removeItemFix(items, index),
            related: [related(first, trAs('occurrence', 'The first one.'))],
          };
        }
      }
    }
  },
};

/**
 * Returns a fix that removes a list item with its comma or line. No fix is returned if the removed text has a comment
 * or a backslash escape.
 */
function removeItemFix(items: readonly YamlNode[], index: number): Fix[] {
  const [previousItem, item] = [items[index - 1], items[index]];
  if (previousItem === undefined || item === undefined || previousItem.block !== item.block) return [];
  const at = { block: item.block, from: previousItem.to, to: item.to };
  if (/[#\\]/.test(at.block.text.slice(at.from, at.to))) return [];
  return safeFix(tr('Remove the repetition'), {}, [{ at, newText: '' }]);
}
