import { tr } from '../../base/messages/message';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

export const ttlWithoutApiV2: Rule = {
  code: 'tikv/ttl-without-api-v2',
  severity: 'error',
  title: tr('TTL of RawKV together with TiDB'),
  check: function* (cluster, context) {
    const [tidb] = context.ofRole('tidb');
    if (tidb === undefined) return;
    const ttlSettings = findSetting(cluster, context, 'tikv', 'storage.enable-ttl');
    if (ttlSettings.length === 0) return;
    const apiVersionSettings = findSetting(cluster, context, 'tikv', 'storage.api-version');
    if (apiVersionSettings.some(({ value }) => asScalar(value)?.text !== '1')) return;
    for (const { value } of ttlSettings) {
      const at = asScalar(value);
      if (at === undefined || booleanOf(at.text) !== true) continue;
      yield {
        at,
        template: tr(
          'With enable-ttl and API version 1 TiKV takes raw keys only: TiDB cannot start on it. Remove it, or set `storage.api-version: 2`.',
        ),
        fixes: valueFix(at, 'false'),
        related: [related(sectionKey(cluster, 'tidb'), tr('TiDB.'))],
      };
    }
  },
};
