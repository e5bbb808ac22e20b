/** Runs the rules on a cluster, and turns their violations into findings. */

import { figureDaysOf } from '../answers/conditions/figure-days';
import { remembered } from '../base/collections/remembered';
import type { Finding } from '../base/findings/finding';
import { composed, message, render, tr, withParts } from '../base/messages/message';
import { paragraph } from '../base/messages/punctuation';
import type { Place } from '../base/text/tree/node';
import { asDeployed } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import { exceededLimits } from '../input/formats/count-limits';
import type { Plan } from '../input/formats/plan/plan';
import { standingsOf } from '../model/description/facts';
import { type FigureDays, figureDaysText } from '../model/results/size/figure-days';
import { catalogue } from './catalogue';
import { type EditTrial, type RuleContext, ruleContext } from './context';
import { beyondLimit } from './replicas/beyond-limit';
import type { Rule, Violation } from './rule';
import { withSummaries } from './summaries';
import { withVersionCheckedFixes } from './version-fixes';

/** The inputs of the rules besides the cluster itself. */
export interface Surroundings {
  /** All clusters of the run. */
  readonly clusters: readonly Cluster[];
  readonly plan?: Plan | undefined;
  readonly tryEdits?: EditTrial;
}

/** Runs the rules on one cluster. If a rule throws, the failure is reported as a finding and the others still run. */
export function runRulesOn(
  cluster: Cluster,
  { clusters, plan, tryEdits }: Surroundings,
  rules: readonly Rule[] = catalogue,
): Finding[] {
  const findings: Finding[] = [];
  const contextOf = remembered((variant: Cluster) => ruleContext(variant, clusters, plan, tryEdits));
  const isTooLarge = exceededLimits(cluster).length > 0;
  const standings = standingsOf(cluster);
  for (const rule of rules) {
    if (rule.facts?.some((fact) => standings[fact] === 'unknown')) continue;
    // If a cluster exceeds Regionwise's size limits, only report that.
    if (isTooLarge && rule !== beyondLimit) continue;
    // A rule runs on a fragment only if it allows fragments, or if the fragment has all roles that the rule reads
    // (`needs`).
    if (cluster.fragment && rule.onFragments !== true && !hasGroupsFor(cluster, rule.needs)) continue;
    try {
      // If the cluster's version is uncertain, the rule also runs on a variant of the cluster with the oldest known
      // version. That shows whether a fix is safe in that version too.
      const judged = rule.code.startsWith('state/') ? asDeployed(cluster) : cluster;
      findings.push(
        ...withVersionCheckedFixes(judged, (variant) => runRule(rule, variant, contextOf(variant))),
      );
    } catch (thrown) {
      findings.push(ruleFailed(rule.code, thrown, cluster.place));
    }
  }
  return withSummaries(findings, cluster, plan);
}

/** Returns true if a TiDB Operator 2 fragment has a group for each of the components in `needs`. */
function hasGroupsFor(cluster: Cluster, needs: Rule['needs']): boolean {
  if (cluster.kind !== 'operator-v2' || needs === undefined) return false;
  return needs.every((role) => cluster.kubernetes?.podSets.some((set) => set.role === role));
}

function runRule(rule: Rule, cluster: Cluster, context: RuleContext): Finding[] {
  const findings: Finding[] = [];
  for (const violation of rule.check(cluster, context)) {
    const cachedEntry = findingCache.get(violation);
    // Some rules return the same violation object on every run. It then gets the same finding object too, so that
    // later steps can cache by identity.
    const finding = cachedEntry?.rule === rule ? cachedEntry.finding : toFinding(rule, violation);
    if (cachedEntry?.finding !== finding) findingCache.set(violation, { rule, finding });
    const isOfLoad = violation.judgesLoad ?? rule.judgesLoad;
    const worded = violation.guess ? withGuessFirst(finding, violation.guess) : finding;
    findings.push(isOfLoad ? withFigureDays(worded, figureDaysOf(cluster, context.plan)) : worded);
  }
  return findings;
}

const guessedFinding = tr('{guess} If the guess holds: {finding}');

/** Names a guess and how to measure it. As with the day of the figures, that goes into the template. */
function withGuessFirst(finding: Finding, { sentence, advice }: NonNullable<Violation['guess']>): Finding {
  const { template, args } = finding.message;
  const guess = composed((language) => render(paragraph([sentence, advice]), language));
  return { ...finding, message: message(withParts(guessedFinding, { finding: template, guess }), args) };
}

const datedFinding = tr('{finding} This is based on the {days}.');

/** Names the day of the figures. That goes into the template, because baselines store a hash of the arguments. */
function withFigureDays(finding: Finding, days: FigureDays): Finding {
  const [text] = figureDaysText(days);
  if (text === undefined) return finding;
  const { template, args } = finding.message;
  const parts = { finding: template, days: composed((language) => render(text, language)) };
  return { ...finding, message: message(withParts(datedFinding, parts), args) };
}

const findingCache = new WeakMap<Violation, { readonly rule: Rule; readonly finding: Finding }>();

/** Returns the finding that a violation of this rule becomes. */
export function toFinding(
  rule: Pick<Rule, 'code' | 'severity' | 'varyingArgs'>,
  violation: Violation,
): Finding {
  return {
    code: rule.code,
    severity: violation.severity ?? rule.severity,
    message: message(violation.template, violation.args),
    at: violation.at,
    related: violation.related?.filter((entry) => entry !== undefined) ?? [],
    fixes: violation.fixes ?? [],
    ...(violation.unknownPlace === undefined ? {} : { unknownPlace: violation.unknownPlace }),
    ...(violation.upstreamPath === undefined ? {} : { upstreamPath: violation.upstreamPath }),
    ...(rule.varyingArgs === undefined ? {} : { varyingArgs: rule.varyingArgs }),
    ...(violation.topic === undefined ? {} : { topic: violation.topic }),
    ...(violation.tags === undefined ? {} : { tags: violation.tags }),
  };
}

const ruleFailedMessage = tr(
  'The rule {code} failed on this file and was skipped; all other findings are valid. This is a fault of Regionwise, please report it with the file ({reason}).',
);

/** Returns the finding for a rule that threw, placed at the start of the cluster. */
function ruleFailed(code: string, thrown: unknown, { block, from }: Place): Finding {
  const reason = (thrown instanceof Error ? thrown.message : String(thrown)).split('\n', 1)[0] ?? '';
  const violation = { at: { block, from, to: from }, template: ruleFailedMessage, args: { code, reason } };
  return toFinding({ code: 'internal/rule-failed', severity: 'information' }, violation);
}
