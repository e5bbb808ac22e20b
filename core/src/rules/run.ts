import { remembered } from '../base/collections/remembered';
import type { Finding } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import type { Place } from '../base/text/tree/node';
import type { Cluster } from '../input/cluster/cluster';
import { exceededLimits } from '../input/formats/count-limits';
import type { Plan } from '../input/formats/plan/plan';
import { standingsOf } from '../model/description/facts';
import { catalogue } from './catalogue';
import { type RuleContext, ruleContext, type Trial } from './context';
import { beyondLimit } from './replicas/beyond-limit';
import type { Rule, Violation } from './rule';
import { withVersionCheckedFixes } from './version-fixes';

/** The inputs of the rules besides the cluster itself. */
export interface Surroundings {
  /** All clusters of the run. */
  readonly clusters: readonly Cluster[];
  readonly plan?: Plan | undefined;
  readonly tryEdits?: Trial;
}

/** Runs the rules on one cluster. If a rule throws, the failure is reported as a finding and the others still run. */
export function runRulesOn(
  cluster: Cluster,
  { clusters, plan, tryEdits }: Surroundings,
  rules: readonly Rule[] = catalogue,
): Finding[] {
  const findings: Finding[] = [];
  const contextOf = remembered((one: Cluster) => ruleContext(one, clusters, plan, tryEdits));
  const isTooLarge = exceededLimits(cluster).length > 0;
  const standings = standingsOf(cluster);
  for (const rule of rules) {
    if (rule.facts?.some((fact) => standings[fact] === 'unknown')) continue;
    if (isTooLarge && rule !== beyondLimit) continue;
    if (cluster.fragment && rule.onFragments !== true && !hasAll(cluster, rule.needs)) continue;
    try {
      findings.push(...withVersionCheckedFixes(cluster, (one) => runOne(rule, one, contextOf(one))));
    } catch (thrown) {
      findings.push(ruleFailed(rule.code, thrown, cluster.place));
    }
  }
  return findings;
}

/** Returns true if a TiDB Operator 2 fragment has a group for each of the components in `needs`. */
function hasAll(cluster: Cluster, needs: Rule['needs']): boolean {
  if (cluster.kind !== 'operator-v2' || needs === undefined) return false;
  return needs.every((role) => cluster.kubernetes?.podSets.some((set) => set.role === role));
}

function runOne(rule: Rule, cluster: Cluster, context: RuleContext): Finding[] {
  const findings: Finding[] = [];
  for (const found of rule.check(cluster, context)) {
    const before = findingCache.get(found);
    // A cached violation maps to the same finding object each time, so later caches can use its identity.
    const finding = before?.rule === rule ? before.finding : toFinding(rule, found);
    if (before?.finding !== finding) findingCache.set(found, { rule, finding });
    findings.push(finding);
  }
  return findings;
}

const findingCache = new WeakMap<Violation, { readonly rule: Rule; readonly finding: Finding }>();

/** Returns the finding that a violation of this rule becomes. */
export function toFinding(rule: Pick<Rule, 'code' | 'severity' | 'perPlace'>, found: Violation): Finding {
  return {
    code: rule.code,
    severity: found.severity ?? rule.severity,
    message: message(found.template, found.args),
    at: found.at,
    related: found.related?.filter((one) => one !== undefined) ?? [],
    fixes: found.fixes ?? [],
    ...(found.upstreamPath === undefined ? {} : { upstreamPath: found.upstreamPath }),
    ...(rule.perPlace === undefined ? {} : { perPlace: rule.perPlace }),
    ...(found.topic === undefined ? {} : { topic: found.topic }),
    ...(found.tags === undefined ? {} : { tags: found.tags }),
  };
}

const messages = tr(
  'The rule {code} failed on this file and was skipped; all other findings are valid. This is a fault of Regionwise, please report it with the file ({reason}).',
);

/** Returns the finding for a rule that threw, placed at the start of the cluster. */
function ruleFailed(code: string, thrown: unknown, { block, from }: Place): Finding {
  const reason = (thrown instanceof Error ? thrown.message : String(thrown)).split('\n', 1)[0] ?? '';
  const violation = { at: { block, from, to: from }, template: messages, args: { code, reason } };
  return toFinding({ code: 'internal/rule-failed', severity: 'information' }, violation);
}
