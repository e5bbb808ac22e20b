/**
 * Reports the experimental engine `partitioned-raft-kv`. The finding is a warning if the cluster uses TiFlash or
 * Titan, because neither works with that engine. Otherwise its severity is `information`.
 */

import { tr } from '../../base/messages/message';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar } from '../../base/text/tree/walk';
import { isPartitionedEngine } from '../../input/config/storage-engine';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting, sectionKey } from '../settings';

export const partitionedEngine: Rule = {
  code: 'tikv/partitioned-engine',
  severity: 'warning',
  onFragments: true,
  title: tr('An experimental storage engine'),
  check: function* (cluster, context) {
    const [engine] = findSetting(cluster, context, 'tikv', 'storage.engine').flatMap(({ value }) => {
      const scalar = asScalar(value);
      return scalar !== undefined && isPartitionedEngine(scalar.text) ? [scalar] : [];
    });
    if (engine === undefined) return;
    const hasTiFlash = context.ofRole('tiflash').length > 0;
    const [titan] = findSetting(cluster, context, 'tikv', 'rocksdb.titan.enabled').filter(
      ({ value }) => booleanOf(asScalar(value)?.text) === true,
    );
    const incompatibleFeatures = [
      ...(hasTiFlash ? [{ name: 'TiFlash', at: sectionKey(cluster, 'tiflash') }] : []),
      ...(titan === undefined ? [] : [{ name: 'Titan', at: titan.pair.key }]),
    ];
    const [first] = incompatibleFeatures;
    yield first === undefined
      ? {
          at: engine,
          severity: 'information',
          template: messages.experimental,
          args: { engine: engine.text },
        }
      : {
          at: engine,
          template: messages.clash,
          args: { engine: engine.text, other: first.name },
          fixes: valueFix(engine, 'raft-kv'),
          related: incompatibleFeatures.map(({ name, at }) => related(at, messages.other, { name })),
        };
  },
};

const messages = {
  clash: tr(
    '{engine} is experimental and does not work with {other}. Use raft-kv; once the cluster has data, the engine cannot be changed.',
  ),
  experimental: tr(
    '{engine} is experimental: it cannot be changed once the cluster has data, and TiFlash, Titan and online unsafe recovery do not work with it.',
  ),
  other: tr('{name} is used here.'),
} as const;
