import { tr } from '../../base/messages/message';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { sharedConfig } from '../../input/config/component-maps';
import { type Found, findPath } from '../../input/formats/keys';
import { related } from '../messages';
import type { Rule } from '../rule';
import { disaggregatedNodes } from './disaggregation';

const path = 'security.encryption.data-encryption-method';

export const s3Encryption: Rule = {
  code: 'tiflash/s3-encryption',
  severity: 'error',
  title: tr('Encryption at rest with TiFlash on S3'),
  perPlace: [],
  check: function* (cluster, context) {
    const seen = new Set<Found['pair']>();
    for (const { instance, modeNode } of disaggregatedNodes(cluster, context)) {
      const found =
        findPath(asMap(instance.learnerConfig), path) ??
        findPath(sharedConfig(cluster, 'tiflash-learner'), path);
      const method = asScalar(found?.value);
      if (found === undefined || method === undefined || modeNode === undefined) continue;
      if (method.text === '' || method.text === 'plaintext' || seen.has(found.pair)) continue;
      seen.add(found.pair);
      yield {
        at: method,
        template: tr(
          'Encryption at rest ({method}) is not possible for TiFlash on S3. Remove it, and let the bucket encrypt.',
        ),
        args: { method: method.text },
        related: [related(modeNode, tr('A disaggregated node.'))],
      };
    }
  },
};
