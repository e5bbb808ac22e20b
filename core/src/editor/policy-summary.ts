/** Summarises a placement policy for a hover: its replicas, and the locations whose loss they survive. */

import { ruleWords } from '../answers/judge/rule-text';
import { spareMembers } from '../base/facts/majority';
import { type Language, type Message, message, render, tr } from '../base/messages/message';
import { type PdRule, peerRoleOf } from '../engines/placement/model/rule';
import type { PlacementPolicy } from '../input/cluster/placement';

const messages = {
  head: tr('{name}: {voters} voters{learners}'),
  learners: tr(', {learners} learners'),
  none: tr(''),
  survives: tr('keeps its quorum without {place}'),
  fails: tr('loses its quorum without {place}'),
  depends: tr('without {place} it depends on where PD has placed the other replicas'),
};

/** Returns a headline, a line for each rule, and a line for each location that the policy names. */
export function policySummary(policy: PlacementPolicy, language: Language): readonly string[] {
  const rules = policy.rules.map(({ rule }) => rule);
  if (rules.length === 0) return [];
  const voters = countPeers(rules, 'voter');
  const learners = countPeers(rules, 'learner');
  const headline = message(messages.head, {
    name: policy.name,
    voters,
    learners: learners === 0 ? message(messages.none) : message(messages.learners, { learners }),
  });
  const lines = [headline, ...rules.map(ruleWords), ...lossVerdicts(rules, voters)];
  return lines.map((line) => render(line, language));
}

function countPeers(rules: readonly PdRule[], role: 'voter' | 'learner'): number {
  return rules.reduce((total, rule) => total + (peerRoleOf(rule.role) === role ? rule.count : 0), 0);
}

/**
 * Says for each location in the constraints whether the quorum survives the loss of that location. The answer follows
 * from the minimum and maximum number of voters that the location can hold.
 */
function lossVerdicts(rules: readonly PdRule[], voters: number): Message[] {
  const tolerableLosses = spareMembers(voters);
  const voterRules = rules.filter(({ role }) => role !== 'learner');
  const locations = new Map<string, { readonly key: string; readonly value: string }>();
  for (const { labelConstraints } of voterRules) {
    for (const { key, op, values } of labelConstraints) {
      if (op !== 'in') continue;
      for (const value of values) locations.set(`${key}=${value}`, { key, value });
    }
  }
  return [...locations].map(([location, { key, value }]) => {
    const voterRanges = voterRules.map((rule) => votersInLocation(rule, key, value));
    const minVoters = voterRanges.reduce((total, { low }) => total + low, 0);
    const maxVoters = voterRanges.reduce((total, { high }) => total + high, 0);
    if (maxVoters <= tolerableLosses) return message(messages.survives, { place: location });
    return message(minVoters > tolerableLosses ? messages.fails : messages.depends, { place: location });
  });
}

/** Returns the minimum and maximum number of voters that a rule puts on stores with the label `key=value`. */
function votersInLocation(
  { count, labelConstraints }: PdRule,
  key: string,
  value: string,
): { low: number; high: number } {
  const constraintsOnKey = labelConstraints.filter((constraint) => constraint.key === key);
  // An `in` constraint excludes the value by omitting it, and any other constraint by listing it.
  const isExcluded = constraintsOnKey.some(({ op, values }) => (op === 'in') !== values.includes(value));
  if (isExcluded) return { low: 0, high: 0 };
  const isPinned = constraintsOnKey.some(({ op, values }) => op === 'in' && values.length === 1);
  return { low: isPinned ? count : 0, high: count };
}
