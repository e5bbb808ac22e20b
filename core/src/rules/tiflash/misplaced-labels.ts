/** Reports TiFlash labels under `config` or `server_configs.tiflash`. TiFlash reads labels only from `learner_config`. */

import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { removeBranch } from '../../base/text/edit/remove-branch';
import { addLabels, keyPlace } from '../../edits/label-edits';
import type { Instance, Label } from '../../input/cluster/cluster';
import { related, relatedForFirstFew, safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

export const misplacedLabels: Rule = {
  code: 'tiflash/misplaced-labels',
  severity: 'warning',
  onFragments: true,
  title: tr('TiFlash labels under config'),
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const reportedPlaces = new Set<Label['valueAt']>();
    for (const instance of context.ofRole('tiflash')) {
      // Labels that are misplaced in `server_configs` apply to all nodes, so report them only once.
      const labels = instance.misplacedLabels.filter(({ valueAt }) => !reportedPlaces.has(valueAt));
      for (const { valueAt } of labels) reportedPlaces.add(valueAt);
      const [first, ...others] = labels;
      if (first === undefined) continue;
      const isInServerConfigs = first.where === 'server-configs';
      yield {
        at: keyPlace(first),
        template: isInServerConfigs ? messages.inServerConfigs : messages.inInstance,
        args: { store: instance.id },
        fixes: isInServerConfigs ? [] : moveLabelsFix(instance),
        related: relatedForFirstFew(others, (label) => related(keyPlace(label), tr('Not read either.'))),
      };
    }
  },
};

const messages = {
  move: tr('Move the labels to learner_config'),
  inInstance: tr(
    '{store} does not read labels under `config`, so PD will not know where it is. Move them to `learner_config`.',
  ),
  inServerConfigs: tr(
    'TiFlash does not read labels under `server_configs.tiflash`, so PD will not know where the stores are. Move them to the `learner_config` of each instance.',
  ),
};

/**
 * Returns a fix that moves the labels to `learner_config`, unless the instance has other labels. If `config` holds
 * nothing else, the fix just renames that key.
 */
function moveLabelsFix(instance: Instance): Fix[] {
  const { node, misplacedLabels, labels } = instance;
  if (node?.kind !== 'map' || labels.length > 0) return [];
  const configPair = node.pairs.find(({ key }) => key.text === 'config');
  const config = configPair?.value;
  if (configPair === undefined || config?.kind !== 'map') return [];
  const labelsPair = config.pairs.find(
    ({ key, value }) => key.text === 'server.labels' && value?.kind === 'map',
  );
  if (labelsPair?.value?.kind !== 'map' || labelsPair.value.pairs.length !== misplacedLabels.length)
    return [];
  const hasLearnerConfig = node.pairs.some(({ key }) => key.text === 'learner_config');
  if (config.pairs.length === 1 && !hasLearnerConfig) {
    return safeFix(messages.move, {}, [{ at: configPair.key, newText: 'learner_config' }]);
  }
  const labelValues = Object.fromEntries(misplacedLabels.map(({ key, value }) => [key, value]));
  const addEdits = addLabels(instance, labelValues);
  return addEdits.length === 0
    ? []
    : safeFix(messages.move, {}, [...addEdits, ...removeBranch(config, labelsPair)]);
}
