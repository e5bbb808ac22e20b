import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { settingOf } from '../settings';
import { disaggregatedNodes } from './disaggregation';

const accessIdKey = 'storage.s3.access_key_id';
const secretKey = 'storage.s3.secret_access_key';

export const s3HalfCredentials: Rule = {
  code: 'tiflash/s3-half-credentials',
  severity: 'warning',
  onFragments: true,
  title: tr('One half of the S3 credentials'),
  check: function* (cluster, context) {
    const reportedPairs = new Set<unknown>();
    for (const { instance } of disaggregatedNodes(cluster, context)) {
      const [idSetting, secretSetting] = [
        settingOf(cluster, instance, accessIdKey),
        settingOf(cluster, instance, secretKey),
      ];
      const presentSetting = idSetting ?? secretSetting;
      if (
        presentSetting === undefined ||
        (idSetting !== undefined && secretSetting !== undefined) ||
        reportedPairs.has(presentSetting.pair)
      )
        continue;
      reportedPairs.add(presentSetting.pair);
      yield {
        at: presentSetting.pair.key,
        template: tr(
          '{present} is set and {missing} is not: S3 refuses TiFlash, unless the environment gives both. Remove it, or set both.',
        ),
        args: {
          present: idSetting === undefined ? secretKey : accessIdKey,
          missing: idSetting === undefined ? accessIdKey : secretKey,
        },
      };
    }
  },
};
