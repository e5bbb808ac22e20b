import { tr } from '../../base/messages/message';
import { removalFix } from '../messages';
import type { Rule } from '../rule';
import { onEachInstance, writtenScalarAt } from './instances';

export const numaCores: Rule = {
  code: 'tiup/numa-cores',
  severity: 'warning',
  title: tr('numa_cores without numa_node'),
  onFragments: true,
  check: onEachInstance(function* ({ node, values }) {
    const at = writtenScalarAt(node, 'numa_cores');
    if (at === undefined || Object.hasOwn(values, 'numa_node')) return;
    yield {
      at,
      template: tr('numa_cores {cores} has no effect without numa_node. Set numa_node too.'),
      args: { cores: at.text },
      fixes: removalFix(node, 'numa_cores'),
    };
  }),
};
