import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import type { WrittenRule } from '../../input/cluster/placement';
import { drAutoSyncOf, sitesOf } from '../dr-auto-sync/mode';
import { choiceFix, related, relatedAll, safeFix, valueFix } from '../messages';
import { writtenRules } from '../placement-sets';
import type { Rule } from '../rule';

export const drCounts: Rule = {
  code: 'placement-rules/dr-counts',
  severity: 'warning',
  title: tr('DR auto-sync has other numbers than the placement rules'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const key = mode?.labelKey?.text;
    if (mode === undefined || key === undefined) return;
    const rules = globalRules(writtenRules(cluster));
    const voters = rules.filter(({ rule }) => rule.role !== 'learner');
    // A rule that names no site may put its voters into either site.
    if (voters.some((rule) => siteOf(rule, key) === undefined)) return;
    for (const { site, replicas } of sitesOf(mode)) {
      const own = voters.filter((rule) => siteOf(rule, key) === site.text);
      const count = copiesOf(own);
      if (own.length === 0 || count === replicas.value) continue;
      const learners = copiesOf(
        rules.filter((rule) => rule.rule.role === 'learner' && siteOf(rule, key) === site.text),
      );
      const countsLearners = count + learners === replicas.value;
      yield {
        at: replicas.at,
        template: countsLearners ? messages.learner : messages.other,
        fixes: valueFix(replicas.at, String(count), countsLearners ? safeFix : choiceFix),
        args: { replicas: replicas.value, count, key, site: site.text },
        related: relatedAll(own, ({ countAt, rule }) =>
          related(countAt, tr('{count} voters.'), { count: rule.count }),
        ),
      };
    }
  },
};

const messages = {
  learner: tr(
    'The rules place {count} voters in {key}={site}, and this number includes the learners, which have no vote and which PD ignores. Write {count}.',
  ),
  other: tr(
    'The rules place {count} voters in {key}={site}, and this says {replicas}. PD uses the rules: make both the same.',
  ),
} as const;

function globalRules(rules: readonly WrittenRule[]): WrittenRule[] {
  return rules.filter(({ rule }) => rule.startKey === '' && rule.endKey === '');
}

/** Returns the single value of the label that the rule requires, or undefined if there is not exactly one. */
function siteOf({ rule }: WrittenRule, key: string): string | undefined {
  const named = rule.labelConstraints.filter(
    (constraint) => constraint.op === 'in' && constraint.key.toLowerCase() === key.toLowerCase(),
  );
  const [only] = named;
  return named.length === 1 && only?.values.length === 1 ? only.values[0] : undefined;
}

function copiesOf(rules: readonly WrittenRule[]): number {
  return sum(rules.map(({ rule }) => rule.count));
}
