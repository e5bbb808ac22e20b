import { tr } from '../../base/messages/message';
import { keyPlace, setLocationLabels } from '../../edits/label-edits';
import type { Cluster, Label } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { choiceFix, listed, related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { findMisspelt, findSetting, isTiUP, onKubernetes, sectionKey } from '../settings';
import { missingOnKubernetes } from './kubernetes-levels';
import { labelKeysOf, levelsFix, likelyLevels, suggestedLevels } from './level-fixes';

export const missingLocationLabels: Rule = {
  code: 'labels/missing-location-labels',
  severity: 'error',
  title: tr('Stores have labels, but PD has no location-labels'),
  facts: ['locationLabels'],
  check: function* (cluster, context) {
    const kubernetesViolation = onKubernetes(cluster) ? missingOnKubernetes(cluster, context) : undefined;
    if (kubernetesViolation !== undefined)
      yield { ...kubernetesViolation, fixes: levelsFix(cluster, context, likelyLevels(cluster, context)) };
    if (!isTiUP(cluster) || cluster.replication.locationLabels.value.length > 0) return;
    if (findSetting(cluster, context, 'pd', 'replication.location-labels').length > 0) return;
    const firstLabelOfEachStore = context.tikv.flatMap((store) => store.labels.slice(0, 1));
    const [first, ...others] = firstLabelOfEachStore;
    if (first !== undefined) yield violation(cluster, context, first, others);
  },
};

const labelsIgnored = tr(
  'PD ignores the labels ({keys}) of {count} TiKV: `replication.location-labels` is not set.',
);

const messages = {
  suggest: tr('{ignored} Replicas of a Region may share a failure domain. Set it to {levels}.', {
    ignored: labelsIgnored,
  }),
  suggestForFewStores: tr('{ignored} TiUP refuses labels that it does not list. Set it to {levels}.', {
    ignored: labelsIgnored,
  }),
  noSuggestion: tr(
    '{ignored} TiUP refuses labels that it does not list. List those that name locations, coarse to fine.',
    { ignored: labelsIgnored },
  ),
  set: tr('Set replication.location-labels: {levels}'),
  pd: tr('No location-labels for PD.'),
  alsoIgnored: tr('Ignored too.'),
};

function violation(
  cluster: Cluster,
  context: RuleContext,
  first: Label,
  others: readonly Label[],
): Violation {
  const keys = labelKeysOf(context.tikv);
  const levels = suggestedLevels(context.tikv);
  // With no more stores than replicas, each store holds a copy, so labels do not affect placement.
  const labelsAffectPlacement = context.tikv.length > cluster.replication.maxReplicas.value;
  const suggestion = labelsAffectPlacement ? messages.suggest : messages.suggestForFewStores;
  // After a typo in the key, the labels are correct, so only the typo is marked. `config/unknown-key` mends it.
  const typo = findMisspelt(cluster, context, 'pd', 'replication.location-labels');
  return {
    at: typo?.pair.key ?? keyPlace(first),
    template: levels.length > 0 ? suggestion : messages.noSuggestion,
    args: { keys: listed(keys), count: others.length + 1, levels: `[${levels.join(', ')}]` },
    related: typo
      ? []
      : [
          related(sectionKey(cluster, 'pd'), messages.pd),
          ...relatedForFirstFew(others, (label) => related(keyPlace(label), messages.alsoIgnored)),
        ],
    fixes: typo
      ? []
      : levels.length > 0
        ? choiceFix(messages.set, { levels: `[${levels.join(', ')}]` }, setLocationLabels(cluster, levels))
        : levelsFix(cluster, context, likelyLevels(cluster, context)),
  };
}
