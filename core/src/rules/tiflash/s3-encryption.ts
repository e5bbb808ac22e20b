import { tr } from '../../base/messages/message';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { sharedConfig } from '../../input/config/component-maps';
import { type Found, findPath } from '../../input/formats/keys';
import { related } from '../messages';
import type { Rule } from '../rule';
import { disaggregatedNodes } from './disaggregation';
import { disaggregated } from './example';

const path = 'security.encryption.data-encryption-method';

const write = (learner: string) => `  - host: 10.0.7.1
    config:
      flash.disaggregated_mode: tiflash_write
      storage.main.dir: [/data1/tiflash]
${learner}`;

export const s3Encryption: Rule = {
  code: 'tiflash/s3-encryption',
  severity: 'error',
  title: tr('Encryption at rest with TiFlash on S3'),
  why: tr(
    'The disaggregated architecture has no encryption at rest. Use the encryption of the bucket instead.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/tiflash-disaggregated-and-s3'],
  example: {
    bad: disaggregated({
      write: write(`    learner_config:\n      ${path}: aes128-ctr\n`),
    }),
    good: disaggregated({ write: write('') }),
  },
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
