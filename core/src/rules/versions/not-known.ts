import { newestLts, oldestKnown } from '../../base/facts/versions';
import { versionRangeMessages } from '../../model/description/version-range';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

const example = (version: string) => `# regionwise: version=${version}\n${exampleTopology()}`;

export const notKnown: Rule = {
  code: 'versions/not-known',
  severity: 'information',
  title: { en: 'A version that Regionwise does not know', 'zh-cn': 'Regionwise 不了解的版本' },
  why: {
    en: `Regionwise knows the settings of the releases from ${oldestKnown} to ${newestLts}. A newer release may have other keys and \\
defaults, so a finding about them may be wrong. An older one has keys that the later ones lack. For it, only keys that came later and \\
likely typos are reported, and no values. In both cases, \`--fix\` makes no fix that depends on the version.`,
    'zh-cn': `Regionwise 了解 ${oldestKnown} 至 ${newestLts} 各版本的配置项。更新的版本可能有不同的配置项和默认值，相关结果可能不准确。\\
更早的版本有一些后来已不存在的配置项，因此只报告之后才引入的配置项和疑似拼写错误，不检查取值。两种情况下，\`--fix\` 都不会应用依赖版本的修复。`,
  },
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
