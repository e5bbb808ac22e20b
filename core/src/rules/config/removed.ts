import type { Severity } from '../../base/findings/finding';
import { message, tr } from '../../base/messages/message';
import type { ConfigMap } from '../../input/config/maps';
import { hasRelease, type Setting } from '../../input/config/setting';
import { catalogueText } from '../../input/schemas/config/chinese';
import type { Rule } from '../rule';
import { renameFixes } from './renamed';
import { eachSetting, loweredIfVersionGuessed, programName, unknownKeySeverity } from './setting-checks';
import { removalFixes } from './value-fixes';

export const removed: Rule = {
  code: 'config/removed',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration key that this version no longer has'),
  check: eachSetting((setting, config) => {
    if (!hasRelease(config)) return undefined;
    const { entry, key } = setting;
    if (key.presence(config.version) !== 'removed') return undefined;
    const severity =
      config.component === 'tidb' ? severityInTiDB(setting, config) : unknownKeySeverity(config, entry.key);
    return {
      at: entry.pair.key,
      template:
        key.replacedBy === undefined
          ? tr('{program} {version} no longer has {key}.')
          : tr('{program} {version} no longer has {key}: use {instead}.'),
      args: {
        program: programName(config.component),
        version: config.version,
        key: entry.key,
        instead: message(catalogueText(key.replacedBy ?? '')),
      },
      severity: loweredIfVersionGuessed(config, severity),
      tags: ['deprecated'],
      fixes: [...renameFixes(setting, config), ...removalFixes(setting, config)],
    };
  }),
};

/**
 * Returns the severity of a removed TiDB key. If its value is the former default, the removal changes nothing for the
 * user, so the severity is only `information`.
 */
function severityInTiDB({ entry, key }: Setting, { version }: ConfigMap): Severity {
  const isFormerDefault =
    entry.value?.kind === 'scalar' && entry.value.text === String(key.defaultIn(version));
  return isFormerDefault ? 'information' : 'warning';
}
