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
    // These are the SQL statements that set TiFlash replicas. Their `LOCATION LABELS` name the labels to check.
    const statements = statementsInForce(cluster, plan);
    const stores =
      statements.length === 0 ? [] : ruleStores().filter(({ instance }) => instance.role === 'tiflash');
    if (stores.length === 0) return;
    // TiDB Operator labels each store with the keys in PD's `location-labels`, and takes the values from the store's
    // Kubernetes Node. Unless a dump shows the stores, assume that they have these labels.
    const areLabelsAssumed = cluster.kubernetes !== undefined && cluster.running?.state.stores === undefined;
    const assumedKeys = areLabelsAssumed
      ? cluster.replication.locationLabels.value.map((key) => key.toLowerCase())
      : [];
    const requestedLabels = statements.flatMap(({ labels }) => labels);
    yield* unknownLevels(
      requestedLabels.filter(({ text }) => !assumedKeys.includes(text.toLowerCase())),
      stores,
      template,
    );
  },
};
