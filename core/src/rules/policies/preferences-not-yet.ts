import { atLeast, survivalPreferencesSince } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';

export const preferencesNotYet: Rule = {
  code: 'policies/preferences-not-yet',
  severity: 'error',
  title: tr('SURVIVAL_PREFERENCES in a version that does not support it'),
  check: function* ({ version, placement }) {
    if (atLeast(version.value, survivalPreferencesSince)) return;
    const [first, ...others] = (placement?.policies ?? []).flatMap(({ survivalPreferences }) =>
      survivalPreferences.slice(0, 1),
    );
    if (first === undefined) return;
    yield {
      at: first.at,
      template: tr(
        'TiDB {version} does not know SURVIVAL_PREFERENCES and refuses the statement. They came with {since}.',
      ),
      args: { version: version.value, since: survivalPreferencesSince },
      related: relatedForFirstFew(others, ({ at }) => related(at, tr('Here too.'))),
    };
  },
};
