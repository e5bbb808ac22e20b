import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { hasRelease } from '../../input/config/setting';
import type { Rule } from '../rule';
import { eachSetting, loweredIfVersionGuessed, programName, unknownKeySeverity } from './setting-checks';
import { removalFixes } from './value-fixes';

/**
 * The keys of disaggregated TiFlash. They are skipped here, because the rule `tiflash/s3-version` checks the version
 * for the whole feature.
 */
const disaggregationKeys = /^(?:disaggregated-tiflash|storage\.remote\..+|use-autoscaler|autoscaler-.+)$/;

const messages = {
  unknown: tr('{program} {version} does not have {key} yet.'),
  later: tr('{program} {version} does not have {key} yet: it came with {since}.'),
  backported: tr(
    '{program} {version} does not have {key}: it was backported to {since}, and newer release series got it only in a later version.',
  ),
} as const;

/** Chooses the message. `since` is the first release with the key, or `master` if no release has it yet. */
function messageKeyFor(since: string | undefined, version: string): keyof typeof messages {
  if (since === undefined || since === 'master') return 'unknown';
  // If a version after `since` lacks the key, then `since` is a backport to an older release line.
  return atLeast(version, since) ? 'backported' : 'later';
}

export const notYet: Rule = {
  code: 'config/not-yet',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration key that this version does not have yet'),
  check: eachSetting(({ entry, key }, config) => {
    // Skip a version that is not a release number, such as `nightly`.
    if (!hasRelease(config)) return undefined;
    if (key.presence(config.version) !== 'not-yet' || disaggregationKeys.test(entry.key)) return undefined;
    return {
      at: entry.pair.key,
      template: messages[messageKeyFor(key.since, config.version)],
      args: {
        program: programName(config.component),
        version: config.version,
        key: entry.key,
        since: key.since ?? '',
      },
      severity: loweredIfVersionGuessed(config, unknownKeySeverity(config, entry.key)),
      fixes: removalFixes({ entry }, config),
    };
  }),
};
