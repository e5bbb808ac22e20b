import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { disaggregatedNodes, settingOf } from './disaggregation';
import { disaggregated, withLine } from './example';

const id = 'storage.s3.access_key_id';
const secret = 'storage.s3.secret_access_key';
const bucket = '    storage.s3.bucket: analytics\n';

export const s3HalfCredentials: Rule = {
  code: 'tiflash/s3-half-credentials',
  severity: 'warning',
  title: tr('One half of the S3 credentials'),
  why: tr(
    'An access key id and its secret go together. With one of them in the file and no environment variables for both, TiFlash is refused by S3.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/tiflash-disaggregated-and-s3'],
  example: {
    // Empty, so that it is no secret in plain text on top.
    bad: withLine(bucket, `${bucket}    storage.s3.access_key_id: ""\n`),
    good: disaggregated(),
  },
  check: function* (cluster, context) {
    const seen = new Set<unknown>();
    for (const { instance } of disaggregatedNodes(cluster, context)) {
      const [first, second] = [settingOf(cluster, instance, id), settingOf(cluster, instance, secret)];
      const only = first ?? second;
      if (only === undefined || (first !== undefined && second !== undefined) || seen.has(only.pair))
        continue;
      seen.add(only.pair);
      yield {
        at: only.pair.key,
        template: tr(
          '{present} is set and {missing} is not: S3 refuses TiFlash, unless the environment gives both. Remove it, or set both.',
        ),
        args: { present: first === undefined ? secret : id, missing: first === undefined ? id : secret },
      };
    }
  },
};
