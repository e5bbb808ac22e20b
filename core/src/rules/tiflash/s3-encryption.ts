import { tr } from '../../base/messages/message';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { sharedConfig } from '../../input/config/component-maps';
import { type Found, findPath } from '../../input/formats/keys';
import { related } from '../messages';
import type { Rule } from '../rule';
import { disaggregatedNodes } from './disaggregation';

const encryptionMethodKey = 'security.encryption.data-encryption-method';

export const s3Encryption: Rule = {
  code: 'tiflash/s3-encryption',
  severity: 'error',
  onFragments: true,
  title: tr('Encryption at rest with TiFlash on S3'),
  // Join findings with the same message into one. `varyingArgs` lists the arguments that may differ: here, none.
  varyingArgs: [],
  check: function* (cluster, context) {
    const reportedPairs = new Set<Found['pair']>();
    for (const { instance, modeScalar } of disaggregatedNodes(cluster, context)) {
      const setting =
        findPath(asMap(instance.learnerConfig), encryptionMethodKey) ??
        findPath(sharedConfig(cluster, 'tiflash-learner'), encryptionMethodKey);
      const method = asScalar(setting?.value);
      if (setting === undefined || method === undefined || modeScalar === undefined) continue;
      if (method.text === '' || method.text === 'plaintext' || reportedPairs.has(setting.pair)) continue;
      reportedPairs.add(setting.pair);
      yield {
        at: method,
        template: tr(
          'Encryption at rest ({method}) is not possible for TiFlash on S3. Remove it, and let the bucket encrypt.',
        ),
        args: { method: method.text },
        related: [related(modeScalar, tr('A disaggregated node.'))],
      };
    }
  },
};
