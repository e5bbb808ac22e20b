import { message, tr } from '../../base/messages/message';
import { hasRelease } from '../../input/config/setting';
import { tomlSourceScalarOf } from '../../input/formats/operator/config/config';
import { catalogueText } from '../../input/schemas/config/chinese';
import type { Rule } from '../rule';
import { renameFixes, setsReplacement } from './renamed';
import { eachSetting } from './setting-checks';
import { removalFixes } from './value-fixes';

export const deprecated: Rule = {
  code: 'config/deprecated',
  severity: 'information',
  onFragments: true,
  title: tr('A deprecated configuration key'),
  check: eachSetting((setting, config) => {
    if (!hasRelease(config)) return undefined;
    // Skip a manifest whose configuration is a YAML map and not TOML. TiDB Operator passes on only the old keys of
    // such a map, so the user cannot switch to the new key.
    if (config.deployer === 'operator' && tomlSourceScalarOf(config.map) === undefined) return undefined;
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
      fixes: setsReplacement(setting, config) ? removalFixes(setting, config) : renameFixes(setting, config),
    };
  }),
};
