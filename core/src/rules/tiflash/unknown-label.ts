import { tr } from '../../base/messages/message';
import { statementsInForce } from '../../model/description/tiflash/replicas';
import { unknownLevels } from '../placement-labels';
import type { Rule } from '../rule';

const template = tr(
  'No TiFlash node that holds replicas has a label {key}, so {effect}. Give the nodes that label, or name another. Their labels: {known}.',
);

export const tiflashUnknownLabel: Rule = {
  code: 'tiflash/unknown-label',
  severity: 'warning',
  title: tr('TiFlash replicas are spread by a label that no node has'),
  facts: ['storeLabels'],
  check: function* (cluster, { plan, ruleStores }) {
    const statements = statementsInForce(cluster, plan);
    const stores =
      statements.length === 0 ? [] : ruleStores().filter(({ instance }) => instance.role === 'tiflash');
    if (stores.length === 0) return;
    // TiDB Operator copies PD's location labels from the Nodes to the stores, so a manifest need not show them.
    const isOpen = cluster.kubernetes !== undefined && cluster.running?.state.stores === undefined;
    const ofNodes = isOpen ? cluster.replication.locationLabels.value.map((key) => key.toLowerCase()) : [];
    const written = statements.flatMap(({ labels }) => labels);
    yield* unknownLevels(
      written.filter(({ text }) => !ofNodes.includes(text.toLowerCase())),
      stores,
      template,
    );
  },
};
