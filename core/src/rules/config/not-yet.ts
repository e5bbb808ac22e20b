import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { hasRelease } from '../../input/config/setting';
import type { Rule } from '../rule';
import { byVersion, eachSetting, programName, unknownSeverity } from './judge';
import { removalFixes } from './value-fixes';

/** The keys of disaggregated TiFlash. `tiflash/s3-version` reports the version for that feature as a whole. */
const ofDisaggregation = /^(?:disaggregated-tiflash|storage\.remote\..+|use-autoscaler|autoscaler-.+)$/;

const messages = {
  unknown: tr('{program} {version} does not have {key} yet.'),
  later: tr('{program} {version} does not have {key} yet: it came with {since}.'),
  patch: tr(
    '{program} {version} does not have {key}: {since} brought it to an older line, and a later release to the newer ones.',
  ),
} as const;

function originOf(since: string | undefined, version: string): keyof typeof messages {
  if (since === undefined || since === 'master') return 'unknown';
  return atLeast(version, since) ? 'patch' : 'later';
}

export const notYet: Rule = {
  code: 'config/not-yet',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration key that this version does not have yet'),
  check: eachSetting(({ entry, key }, config) => {
    if (!hasRelease(config)) return undefined;
    if (key.presence(config.version) !== 'not-yet' || ofDisaggregation.test(entry.key)) return undefined;
    return {
      at: entry.pair.key,
      template: messages[originOf(key.since, config.version)],
      args: {
        program: programName(config.component),
        version: config.version,
        key: entry.key,
        since: key.since ?? '',
      },
      severity: byVersion(config, unknownSeverity(config, entry.key)),
      fixes: removalFixes({ entry }, config),
    };
  }),
};
