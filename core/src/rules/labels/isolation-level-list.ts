import { tr } from '../../base/messages/message';
import type { SequenceNode } from '../../base/text/tree/node';
import { asScalar, resolve } from '../../base/text/tree/walk';
import { setReplication } from '../../edits/set-replication';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { isolationFixes } from './level-fixes';

export const isolationLevelList: Rule = {
  code: 'labels/isolation-level-list',
  severity: 'error',
  onFragments: true,
  title: tr('isolation-level is not a single name'),
  check: function* (cluster, context) {
    const node = resolve(cluster.replication.isolationLevelNode);
    if (node === undefined || node.kind === 'scalar') return;
    const onlyLevel = node.kind === 'sequence' ? onlyItem(node) : undefined;
    yield {
      at: node,
      template: tr(
        'isolation-level must be the name of one location label, not a list or a map: PD does not start.',
      ),
      fixes:
        onlyLevel === undefined
          ? isolationFixes(cluster, context)
          : safeFix(
              tr('Write {level} without the list'),
              { level: onlyLevel },
              setReplication(cluster, 'isolation-level', onlyLevel),
            ),
    };
  },
};

function onlyItem(node: SequenceNode): string | undefined {
  return node.items.length === 1 ? asScalar(node.items[0])?.text : undefined;
}
