import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { settingOf } from '../settings';
import { disaggregatedNodes } from './disaggregation';

const requiredKeys = ['storage.remote.cache.dir', 'storage.remote.cache.capacity'] as const;

export const computeNodeCache: Rule = {
  code: 'tiflash/cache',
  severity: 'warning',
  title: tr('A Compute Node without a local cache'),
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    // Several nodes may share one YAML value of `flash.disaggregated_mode` (`modeScalar`). Report each value only
    // once.
    const reportedModeValues = new Set<unknown>();
    for (const { instance, mode, modeScalar } of disaggregatedNodes(cluster, context)) {
      if (mode !== 'compute' || modeScalar === undefined || reportedModeValues.has(modeScalar)) continue;
      const missingKeys = requiredKeys.filter(
        (key) => settingOf(cluster, instance, key)?.value === undefined,
      );
      if (missingKeys.length === 0) continue;
      reportedModeValues.add(modeScalar);
      yield {
        at: modeScalar,
        template: tr(
          '{store} has no {missing}: it keeps nothing of what it reads from S3. Set a directory and its capacity in bytes.',
        ),
        args: { store: instance.id, missing: missingKeys.join(', ') },
      };
    }
  },
};
