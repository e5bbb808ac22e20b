/**
 * Reports a placement policy that may put several replicas into one failure domain. PD's `location-labels` do not
 * apply to policies, so a level that the policy does not list is "lost": replicas are not spread over it.
 */

import { atLeast, survivalPreferencesSince } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { PlacementPolicy } from '../../input/cluster/placement';
import { choiceFix, related } from '../messages';
import { lostLevel } from '../placement-isolation';
import type { Rule } from '../rule';

export const policyIsolationLost: Rule = {
  code: 'policies/isolation-lost',
  severity: 'warning',
  title: tr('A policy that does not keep replicas apart'),
  check: function* (cluster, context) {
    const { locationLabels } = cluster.replication;
    const supportsPreferences = atLeast(cluster.version.value, survivalPreferencesSince);
    for (const policy of cluster.placement?.policies ?? []) {
      const unspreadRule = policy.rules
        .map(({ rule }) => ({ rule, level: lostLevel(cluster, rule, context) }))
        .find(({ level }) => level !== undefined);
      if (unspreadRule?.level === undefined) continue;
      const { level, places: domainCount } = unspreadRule.level;
      const preferences = policy.survivalPreferences.map(({ text }) => text);
      yield {
        at: policy.survivalPreferences[0]?.at ?? policy.at,
        template: !supportsPreferences
          ? messages.unsupportedVersion
          : preferences.length === 0
            ? messages.noPreferences
            : messages.levelNotListed,
        args: {
          name: policy.name,
          level,
          places: domainCount,
          count: unspreadRule.rule.count,
          has: preferences.join(', '),
          labels: locationLabels.value.join(', '),
          version: cluster.version.value,
          since: survivalPreferencesSince,
        },
        related: [related(locationLabels.at, messages.labels)],
        fixes: supportsPreferences ? preferencesFix(policy, locationLabels.value) : [],
      };
    }
  },
};

const messages = {
  unsupportedVersion: tr(
    'location-labels do not apply to {name}: several of {count} replicas may be in one {level}, although there are {places}. In TiDB {version} only constraints can keep them apart. Since {since}, SURVIVAL_PREFERENCES="[{labels}]" does it.',
  ),
  noPreferences: tr(
    '{name} has no SURVIVAL_PREFERENCES, and location-labels do not apply to policies: several of {count} replicas may be in one {level}, although there are {places}. Add SURVIVAL_PREFERENCES="[{labels}]".',
  ),
  levelNotListed: tr(
    'SURVIVAL_PREFERENCES of {name} ({has}) does not include {level}, and location-labels do not apply to policies: several of {count} replicas may be in one {level}, although there are {places}. Write "[{labels}]".',
  ),
  labels: tr('The location labels of PD.'),
  add: tr('Add {text}'),
} as const;

/** Returns the clause that spreads a policy's copies by these labels, and the edit that appends it to the policy. */
export function preferencesClause({ end }: PlacementPolicy, labels: readonly string[]) {
  const text = `SURVIVAL_PREFERENCES="[${labels.join(', ')}]"`;
  return { text, edit: { at: end, newText: ` ${text}` } };
}

function preferencesFix(policy: PlacementPolicy, labels: readonly string[]) {
  const written = policy.survivalPreferences;
  const levels = [...new Set([...labels, ...written.map(({ text }) => text)])];
  const { text, edit } = preferencesClause(policy, levels);
  const [first, last] = [written[0]?.at, written.at(-1)?.at];
  if (first === undefined || last === undefined) return choiceFix(messages.add, { text }, [edit]);
  const at = { block: first.block, from: first.from, to: last.to };
  return choiceFix(tr('Write {field}'), { field: text }, [{ at, newText: levels.join(', ') }]);
}
