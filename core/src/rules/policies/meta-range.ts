import { atLeast, isSameLine } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';

export const metaRange: Rule = {
  code: 'policies/meta-range',
  severity: 'error',
  title: tr('ALTER RANGE meta in a version that does not support it'),
  check: function* ({ version: { value: version }, placement }) {
    const since = isSameLine(version, 'v7.5.0') ? 'v7.5.7' : 'v8.5.3';
    if (atLeast(version, since)) return;
    for (const { target, policy } of placement?.attachments ?? [])
      if (policy && target?.kind === 'RANGE' && target.name.toLowerCase() === 'meta')
        yield {
          at: policy.at,
          template: tr(
            'ALTER RANGE meta fails in TiDB {version}. Upgrade to {since} first, or leave it out.',
          ),
          args: { version, since },
        };
  },
};
