import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import type { WrittenRule } from '../../input/cluster/placement';
import { drExample } from '../dr-auto-sync/example';
import { drAutoSyncOf } from '../dr-auto-sync/mode';
import { choiceFix, relatedAll, safeFix, valueFix } from '../messages';
import { ruleFile, rulePath } from '../placement-example';
import type { Rule } from '../rule';

const inEast = (count: number) =>
  ruleFile({
    location_labels: '["zone", "host"]',
    count: String(count),
    label_constraints: '[{"key": "zone", "op": "in", "values": ["east"]}]',
  });

const zones = ['east', 'east', 'east', 'east', 'west', 'west'];

export const drCounts: Rule = {
  code: 'placement-rules/dr-counts',
  severity: 'warning',
  title: tr('DR auto-sync has other numbers than the placement rules'),
  why: tr(
    'PD decides by the placement rules when to leave synchronous replication, and counts only voters: a learner has no vote. `primary-replicas` and `dr-replicas` only repeat what the rules should say. If they differ, one of them is wrong, and the cluster survives another number of failed stores than the file says.',
  ),
  sources: [
    'tikv/pd: pkg/replication/replication_mode.go, checkStoreStatus',
    'https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment',
  ],
  liveCheck: 'pd-ctl config placement-rules show',
  example: {
    path: 'topology.yaml',
    bad: drExample({ zones, primaryReplicas: 4 }),
    good: drExample({ zones, primaryReplicas: 3 }),
    beside: { [rulePath]: inEast(3) },
  },
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const key = mode?.labelKey?.text;
    if (mode === undefined || key === undefined) return;
    const rules = globalRules(cluster.placement?.ruleFiles.flatMap((file) => file.rules) ?? []);
    const voters = rules.filter(({ rule }) => rule.role !== 'learner');
    // A rule that names no site may put its voters into either.
    if (voters.some((rule) => siteOf(rule, key) === undefined)) return;
    for (const [site, replicas] of [
      [mode.primary, mode.primaryReplicas],
      [mode.dr, mode.drReplicas],
    ] as const) {
      if (site === undefined || replicas === undefined) continue;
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
        fixes: [valueFix(replicas.at, String(count), countsLearners ? safeFix : choiceFix)],
        args: { replicas: replicas.value, count, key, site: site.text },
        related: relatedAll(
          own,
          ({ countAt }) => countAt,
          tr('{count} voters.'),
          ({ rule }) => ({ count: rule.count }),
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

/** The one value of the label that the rule's stores have. */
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
