import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { settingOf } from '../settings';
import { disaggregatedNodes } from './disaggregation';

const id = 'storage.s3.access_key_id';
const secret = 'storage.s3.secret_access_key';

export const s3HalfCredentials: Rule = {
  code: 'tiflash/s3-half-credentials',
  severity: 'warning',
  title: tr('One half of the S3 credentials'),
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
