import { tr } from '../../base/messages/message';
import { removeBranch } from '../../base/text/edit/remove-branch';
import { configEntries } from '../../input/formats/keys';
import { fieldBehindFlag } from '../../input/schemas/config/reactions';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { eachConfigMap, programName } from './setting-checks';

const messages = {
  ofField: tr(
    '{key} has no effect: TiUP overrides it when it starts {program}. Set {field} of the instance instead.',
  ),
  ofTopology: tr('{key} has no effect: TiUP starts {program} with the value that follows from the topology.'),
};

export const setByDeployer: Rule = {
  code: 'config/set-by-deployer',
  severity: 'warning',
  onFragments: true,
  title: tr('A configuration key that TiUP overrides'),
  check: eachConfigMap(function* (config) {
    if (config.deployer !== 'tiup') return;
    for (const entry of configEntries(config.map)) {
      // The instance's field from which TiUP sets the key. It is empty if TiUP derives the value from the whole
      // topology.
      const field = fieldBehindFlag(config.component, entry.key);
      if (entry.value?.kind !== 'scalar' || field === undefined) continue;
      yield {
        at: entry.pair.key,
        template: field === '' ? messages.ofTopology : messages.ofField,
        args: { key: entry.key, program: programName(config.component), field },
        tags: ['unnecessary'],
        fixes: choiceFix(tr('Remove {key}'), { key: entry.key }, removeBranch(entry.map, entry.pair)),
      };
    }
  }),
};
