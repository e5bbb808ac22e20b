import { tr } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { SequenceNode } from '../../base/text/tree/node';
import { asScalar, resolve } from '../../base/text/tree/walk';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

export const isolationLevelList: Rule = {
  code: 'labels/isolation-level-list',
  severity: 'error',
  onFragments: true,
  title: tr('isolation-level is not a single name'),
  check: function* (cluster) {
    const node = resolve(cluster.replication.isolationLevelNode);
    if (node === undefined || node.kind === 'scalar') return;
    const onlyLevel = node.kind === 'sequence' ? onlyItem(node) : undefined;
    yield {
      at: node,
      template: tr(
        'isolation-level must be the name of one location label, not a list or a map: PD does not start.',
      ),
      fixes:
        onlyLevel === undefined || !isTiUP(cluster)
          ? []
          : safeFix(tr('Write {level} without the list'), { level: onlyLevel }, [
              { at: node, newText: stringText(onlyLevel) },
            ]),
    };
  },
};

function onlyItem(node: SequenceNode): string | undefined {
  return node.items.length === 1 ? asScalar(node.items[0])?.text : undefined;
}
