import { atLeast, survivalPreferencesSince } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { relatedAll } from '../messages';
import { placementCluster, policyPath } from '../placement-example';
import type { Rule } from '../rule';

const cluster = (version: string) => `# regionwise: version=${version}\n${placementCluster()}`;

const policy = 'CREATE PLACEMENT POLICY app FOLLOWERS=2 SURVIVAL_PREFERENCES="[zone, host]";\n';

export const preferencesNotYet: Rule = {
  code: 'policies/preferences-not-yet',
  severity: 'error',
  title: tr('SURVIVAL_PREFERENCES before the version that knows them'),
  why: tr(
    'TiDB has `SURVIVAL_PREFERENCES` since v6.6.0. An older TiDB refuses the whole statement, so there is no policy. Upgrade first, then run it.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/release-6.6.0'],
  example: {
    path: policyPath,
    bad: `-- regionwise: base=old.yaml\n${policy}`,
    good: `-- regionwise: base=new.yaml\n${policy}`,
    beside: { 'old.yaml': cluster('v6.5.12'), 'new.yaml': cluster('v7.5.7') },
  },
  check: function* ({ version, placement }) {
    if (atLeast(version.value, survivalPreferencesSince)) return;
    const [first, ...others] = (placement?.policies ?? []).flatMap(({ survivalPreferences: [word] }) =>
      word === undefined ? [] : [word],
    );
    if (first === undefined) return;
    yield {
      at: first.at,
      template: tr(
        'TiDB {version} does not know SURVIVAL_PREFERENCES and refuses the statement. They came with {since}.',
      ),
      args: { version: version.value, since: survivalPreferencesSince },
      related: relatedAll(others, ({ at }) => at, tr('Here too.')),
    };
  },
};
