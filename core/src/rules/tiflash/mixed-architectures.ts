import { tr } from '../../base/messages/message';
import { related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { tiflashNodes } from './disaggregation';

export const mixedArchitectures: Rule = {
  code: 'tiflash/mixed-architectures',
  severity: 'error',
  title: tr('Coupled TiFlash together with Write and Compute Nodes'),
  check: function* (cluster, context) {
    const nodes = tiflashNodes(cluster, context);
    const [coupled, ...others] = nodes.filter((node) => node.mode === 'coupled');
    const other = nodes.find((node) => node.mode !== 'coupled');
    if (coupled === undefined || other?.modeNode === undefined) return;
    yield {
      at: coupled.instance.head,
      template: tr(
        '{store} has no `flash.disaggregated_mode`, so it is a coupled node, but {other} is not: a cluster cannot have both. Give it a mode, or scale in one kind first.',
      ),
      args: { store: coupled.instance.id, other: other.instance.id },
      related: [
        related(other.modeNode, tr('A disaggregated node.')),
        ...relatedAll(others, ({ instance }) => related(instance.head, tr('Coupled too.'))),
      ],
    };
  },
};
