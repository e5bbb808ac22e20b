import { tr } from '../../base/messages/message';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

export const titan: Rule = {
  code: 'tikv/titan',
  severity: 'information',
  title: tr('Titan, whose size PD does not balance'),
  check: function* (cluster, context) {
    const [first] = findSetting(cluster, context, 'tikv', 'rocksdb.titan.enabled').filter(
      ({ value }) => booleanOf(asScalar(value)?.text) === true,
    );
    if (first === undefined) return;
    yield {
      at: first.pair.key,
      template: tr(
        'With Titan, large values take up to twice their size on disk, and PD ignores that when it balances. Leave more room on the disks, and watch each store’s usage.',
      ),
    };
  },
};
