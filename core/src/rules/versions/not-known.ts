import { newestLts, oldestKnown } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { versionRangeMessages } from '../../model/description/version-range';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

const example = (version: string) => `# regionwise: version=${version}\n${exampleTopology()}`;

export const notKnown: Rule = {
  code: 'versions/not-known',
  severity: 'information',
  title: tr('A version that Regionwise does not know'),
  why: tr(
    'Regionwise knows the settings of the releases from {oldestKnown} to {newestLts}. A newer release may have other keys and \\\ndefaults, so a finding about them may be wrong. An older one has keys that the later ones lack. For it, only keys that came later and \\\nlikely typos are reported, and no values. In both cases, `--fix` makes no fix that depends on the version.',
    { oldestKnown, newestLts },
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/release-timeline'],
  liveCheck: 'SELECT type, instance, version FROM information_schema.cluster_info',
  example: { bad: example('v4.0.16'), good: example(newestLts) },
  onFragments: true,
  check: ({ version, instances, place }) =>
    versionRangeMessages(version.value).map((said) => ({
      ...said,
      at: version.at ?? instances[0]?.head ?? place,
    })),
};
