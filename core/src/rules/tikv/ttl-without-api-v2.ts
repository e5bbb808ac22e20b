import { tr } from '../../base/messages/message';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { exampleTopology } from '../example';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

export const ttlWithoutApiV2: Rule = {
  code: 'tikv/ttl-without-api-v2',
  severity: 'error',
  title: tr('TTL of RawKV together with TiDB'),
  why: tr(
    '`storage.enable-ttl` with API version 1 makes TiKV a store of raw keys that expire: it refuses transactions, and TiDB cannot even create its own tables. Beside TiDB, TTL of raw keys needs `storage.api-version: 2`. TiDB’s own TTL tables have nothing to do with it.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/tikv-configuration-file',
    'https://github.com/pingcap/tiup/issues/1679',
  ],
  liveCheck:
    "mysql -e \"SHOW CONFIG WHERE type = 'tikv' AND name IN ('storage.enable-ttl', 'storage.api-version')\"",
  example: {
    bad: exampleTopology({ tikvConfig: ['storage.enable-ttl: true'] }),
    good: exampleTopology({ tikvConfig: ['storage.enable-ttl: true', 'storage.api-version: 2'] }),
  },
  check: function* (cluster, context) {
    const [tidb] = context.ofRole('tidb');
    if (tidb === undefined) return;
    const ttl = findSetting(cluster, context, 'tikv', 'storage.enable-ttl');
    if (ttl.length === 0) return;
    const version = findSetting(cluster, context, 'tikv', 'storage.api-version');
    if (version.some(({ value }) => asScalar(value)?.text !== '1')) return;
    for (const { value } of ttl) {
      const at = asScalar(value);
      if (at === undefined || booleanOf(at.text) !== true) continue;
      yield {
        at,
        template: tr(
          'With enable-ttl and API version 1 TiKV takes raw keys only: TiDB cannot start on it. Remove it, or set `storage.api-version: 2`.',
        ),
        fixes: [valueFix(at, 'false')],
        related: [related(sectionKey(cluster, 'tidb'), tr('TiDB.'))],
      };
    }
  },
};
