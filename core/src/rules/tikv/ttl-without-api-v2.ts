import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { exampleTopology } from '../example';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

export const ttlWithoutApiV2: Rule = {
  code: 'tikv/ttl-without-api-v2',
  severity: 'error',
  title: { en: 'TTL of RawKV together with TiDB', 'zh-cn': '使用 TiDB 时开启了 RawKV 的 TTL' },
  why: {
    en: '`storage.enable-ttl` with API version 1 makes TiKV a store of raw keys that expire: it refuses transactions, and \
TiDB cannot even create its own tables. Beside TiDB, TTL of raw keys needs `storage.api-version: 2`. TiDB’s own TTL \
tables have nothing to do with it.',
    'zh-cn':
      '在 API 版本 1 下开启 `storage.enable-ttl` 会使 TiKV 只能存储会过期的 RawKV 数据：它会拒绝事务，TiDB 连系统表都无法\
创建。与 TiDB 共用时，RawKV 的 TTL 需要 `storage.api-version: 2`。TiDB 的 TTL 表与此无关。',
  },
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
        template: {
          en: 'With enable-ttl and API version 1 TiKV takes raw keys only: TiDB cannot start on it. Remove it, or set \
`storage.api-version: 2`.',
          'zh-cn':
            '在 API 版本 1 下开启 enable-ttl 后，TiKV 只接受 RawKV 请求：TiDB 无法启动。请删除该项，或设置 \
`storage.api-version: 2`。',
        },
        fixes: [valueFix(at, 'false')],
        related: [related(sectionKey(cluster, 'tidb'), { en: 'TiDB.', 'zh-cn': 'TiDB。' })],
      };
    }
  },
};
