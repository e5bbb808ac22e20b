import { message, tr } from '../../base/messages/message';
import { hasRelease } from '../../input/config/setting';
import { tomlHostOf } from '../../input/formats/operator/config/config';
import { catalogueText } from '../../input/schemas/config/chinese';
import type { Rule } from '../rule';
import { eachSetting } from './judge';
import { isReplaced, renameFixes } from './renamed';
import { removalFixes } from './value-fixes';

export const deprecated: Rule = {
  code: 'config/deprecated',
  severity: 'information',
  onFragments: true,
  title: tr('A deprecated configuration key'),
  check: eachSetting((setting, config) => {
    if (!hasRelease(config)) return undefined;
    // If a manifest's configuration is a map and not TOML, TiDB Operator keeps the old keys and drops the new ones.
    if (config.deployer === 'operator' && tomlHostOf(config.map) === undefined) return undefined;
    const { entry, key } = setting;
    const since = key.deprecated(config.version);
    if (since === undefined || entry.value?.kind === 'map' || key.presence(config.version) !== 'present')
      return undefined;
    return {
      at: entry.pair.key,
      template:
        key.replacedBy === undefined
          ? tr('{key} is deprecated since {since}.')
          : tr('{key} is deprecated since {since}: use {instead}.'),
      args: { key: entry.key, since, instead: message(catalogueText(key.replacedBy ?? '')) },
      tags: ['deprecated'],
      fixes: isReplaced(setting, config) ? removalFixes(setting, config) : renameFixes(setting, config),
    };
  }),
};
