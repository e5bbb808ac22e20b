import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { removeBranch } from '../../base/text/edit/remove-branch';
import type { Instance, Label } from '../../input/cluster/cluster';
import { addLabels, keyPlace } from '../label-edits';
import { related, relatedAll, safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

export const misplacedLabels: Rule = {
  code: 'tiflash/misplaced-labels',
  severity: 'warning',
  onFragments: true,
  title: tr('TiFlash labels under config'),
  perPlace: ['store'],
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const seen = new Set<Label['valueAt']>();
    for (const instance of context.ofRole('tiflash')) {
      // Labels that are misplaced in `server_configs` apply to all nodes, so report them only once.
      const labels = instance.misplacedLabels.filter(({ valueAt }) => !seen.has(valueAt));
      for (const { valueAt } of labels) seen.add(valueAt);
      const [first, ...others] = labels;
      if (first === undefined) continue;
      const shared = first.where === 'server-configs';
      yield {
        at: keyPlace(first),
        template: shared ? messages.shared : messages.own,
        args: { store: instance.id },
        fixes: shared ? [] : moved(instance),
        related: relatedAll(others, (label) => related(keyPlace(label), tr('Not read either.'))),
      };
    }
  },
};

const messages = {
  move: tr('Move the labels to learner_config'),
  own: tr(
    '{store} does not read labels under `config`, so PD will not know where it is. Move them to `learner_config`.',
  ),
  shared: tr(
    'TiFlash does not read labels under `server_configs.tiflash`, so PD will not know where the stores are. Move them to the `learner_config` of each instance.',
  ),
};

/** Returns a fix that moves the labels to `learner_config`. If `config` holds only the labels, it is renamed. */
function moved(instance: Instance): Fix[] {
  const { node, misplacedLabels, labels } = instance;
  if (node?.kind !== 'map' || labels.length > 0) return [];
  const pair = node.pairs.find(({ key }) => key.text === 'config');
  const config = pair?.value;
  if (pair === undefined || config?.kind !== 'map') return [];
  const home = config.pairs.find(({ key, value }) => key.text === 'server.labels' && value?.kind === 'map');
  if (home?.value?.kind !== 'map' || home.value.pairs.length !== misplacedLabels.length) return [];
  const hasLearner = node.pairs.some(({ key }) => key.text === 'learner_config');
  if (config.pairs.length === 1 && !hasLearner) {
    return safeFix(messages.move, {}, [{ at: pair.key, newText: 'learner_config' }]);
  }
  const moving = Object.fromEntries(misplacedLabels.map(({ key, value }) => [key, value]));
  const added = addLabels(instance, moving);
  return added.length === 0 ? [] : safeFix(messages.move, {}, [...added, ...removeBranch(config, home)]);
}
