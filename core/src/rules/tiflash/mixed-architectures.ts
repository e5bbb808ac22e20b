import { tr } from '../../base/messages/message';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { tiflashNodes } from './disaggregation';

export const mixedArchitectures: Rule = {
  code: 'tiflash/mixed-architectures',
  severity: 'error',
  onFragments: true,
  title: tr('Coupled TiFlash together with Write and Compute Nodes'),
  check: function* (cluster, context) {
    // A coupled node both stores data and answers queries. Write and Compute Nodes are the disaggregated ones.
    const nodes = tiflashNodes(cluster, context);
    const [coupled, ...otherCoupled] = nodes.filter((node) => node.mode === 'coupled');
    const disaggregated = nodes.find((node) => node.mode !== 'coupled');
    if (coupled === undefined || disaggregated?.modeScalar === undefined) return;
    yield {
      at: coupled.instance.head,
      template: tr(
        '{store} has no `flash.disaggregated_mode`, so it is a coupled node, but {other} is not: a cluster cannot have both. Give it a mode, or scale in one kind first.',
      ),
      args: { store: coupled.instance.id, other: disaggregated.instance.id },
      related: [
        related(disaggregated.modeScalar, tr('A disaggregated node.')),
        ...relatedForFirstFew(otherCoupled, ({ instance }) => related(instance.head, tr('Coupled too.'))),
      ],
    };
  },
};
