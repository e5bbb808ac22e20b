import { tr } from '../../base/messages/message';
import { versionRangeMessages } from '../../model/description/version-range';
import type { Rule } from '../rule';

export const notKnown: Rule = {
  code: 'versions/not-known',
  severity: 'information',
  title: tr('A version that Regionwise does not know'),
  onFragments: true,
  check: ({ version, instances, place }) =>
    versionRangeMessages(version.value).map((message) => ({
      ...message,
      at: version.at ?? instances[0]?.head ?? place,
    })),
};
