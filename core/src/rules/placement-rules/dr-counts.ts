import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import type { WrittenRule } from '../../input/cluster/placement';
import { drAutoSyncOf, drSitesOf } from '../dr-auto-sync/mode';
import { choiceFix, related, relatedForFirstFew, safeFix, valueFix } from '../messages';
import { rulesOfRuleFiles } from '../placement-sets';
import type { Rule } from '../rule';

/**
 * Compares `primary-replicas` and `dr-replicas` of DR auto-sync with the number of voters that the placement rules
 * put into each of its two sites (data centres).
 */
export const drCounts: Rule = {
  code: 'placement-rules/dr-counts',
  severity: 'warning',
  title: tr('DR auto-sync has other numbers than the placement rules'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const labelKey = mode?.labelKey?.text;
    if (mode === undefined || labelKey === undefined) return;
    const rules = globalRules(rulesOfRuleFiles(cluster));
    const voterRules = rules.filter(({ rule }) => rule.role !== 'learner');
    // A rule that names no site may put its voters into either site, so the numbers cannot be compared.
    if (voterRules.some((rule) => siteOf(rule, labelKey) === undefined)) return;
    for (const { site, replicas } of drSitesOf(mode)) {
      const siteRules = voterRules.filter((rule) => siteOf(rule, labelKey) === site.text);
      const voterCount = copiesOf(siteRules);
      if (siteRules.length === 0 || voterCount === replicas.value) continue;
      const learnerCount = copiesOf(
        rules.filter((rule) => rule.rule.role === 'learner' && siteOf(rule, labelKey) === site.text),
      );
      const includesLearners = voterCount + learnerCount === replicas.value;
      yield {
        at: replicas.at,
        template: includesLearners ? messages.includesLearners : messages.differs,
        fixes: valueFix(replicas.at, String(voterCount), includesLearners ? safeFix : choiceFix),
        args: { replicas: replicas.value, count: voterCount, key: labelKey, site: site.text },
        related: relatedForFirstFew(siteRules, ({ countAt, rule }) =>
          related(countAt, tr('{count} voters.'), { count: rule.count }),
        ),
      };
    }
  },
};

const messages = {
  includesLearners: tr(
    'The rules place {count} voters in {key}={site}, and this number includes the learners, which have no vote and which PD ignores. Write {count}.',
  ),
  differs: tr(
    'The rules place {count} voters in {key}={site}, and this says {replicas}. PD uses the rules: make both the same.',
  ),
} as const;

/** Returns the rules that apply to all keys. DR auto-sync looks at no others. */
function globalRules(rules: readonly WrittenRule[]): WrittenRule[] {
  return rules.filter(({ rule }) => rule.startKey === '' && rule.endKey === '');
}

/**
 * Returns the site that a rule is restricted to: the value that it requires for the label `labelKey`. Returns
 * undefined unless the rule requires exactly one value.
 */
function siteOf({ rule }: WrittenRule, labelKey: string): string | undefined {
  const siteConstraints = rule.labelConstraints.filter(
    (constraint) => constraint.op === 'in' && constraint.key.toLowerCase() === labelKey.toLowerCase(),
  );
  const [only] = siteConstraints;
  return siteConstraints.length === 1 && only?.values.length === 1 ? only.values[0] : undefined;
}

function copiesOf(rules: readonly WrittenRule[]): number {
  return sum(rules.map(({ rule }) => rule.count));
}
