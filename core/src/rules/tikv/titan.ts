import { tr } from '../../base/messages/message';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';
import { findSetting } from '../settings';

const topology = (enabled: boolean) => exampleTopology({ tikvConfig: [`rocksdb.titan.enabled: ${enabled}`] });

export const titan: Rule = {
  code: 'tikv/titan',
  severity: 'information',
  title: tr('Titan, whose size PD does not balance'),
  why: tr(
    'Titan keeps large values in separate files. That saves writes, but takes up to twice the space, more with many deletes and updates. PD balances stores by the size of their Regions as TiKV estimates it, not by the space on the disks. With Titan the two differ, so disks of stores with the same score fill differently.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/titan-overview',
    'https://github.com/tikv/tikv/issues/16055',
  ],
  liveCheck: 'pd-ctl store',
  example: { bad: topology(true), good: topology(false) },
  check: function* (cluster, context) {
    const [first] = findSetting(cluster, context, 'tikv', 'rocksdb.titan.enabled').filter(
      ({ value }) => booleanOf(asScalar(value)?.text) === true,
    );
    if (first === undefined) return;
    yield {
      at: first.pair.key,
      template: tr(
        'With Titan large values take up to twice their space, and PD balances by an estimate without that: leave more room on the disks, and watch each store’s use.',
      ),
    };
  },
};
