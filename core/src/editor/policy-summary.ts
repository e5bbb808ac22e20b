/** Summarises a placement policy for a hover: its replicas, and the locations whose loss they survive. */

import { ruleWords } from '../answers/judge/rule-text';
import { spareMembers } from '../base/facts/majority';
import { type Language, type Message, message, render, tr } from '../base/messages/message';
import { peerRoleOf, type Rule } from '../engines/placement/model/rule';
import type { PlacementPolicy } from '../input/cluster/placement';

const messages = {
  head: tr('{name}: {voters} voters{learners}'),
  learners: tr(', {learners} learners'),
  none: tr(''),
  survives: tr('keeps its quorum without {place}'),
  fails: tr('loses its quorum without {place}'),
  depends: tr('without {place} it depends on where PD has placed the others'),
};

/** Returns a headline, a line for each rule, and a line for each location that the policy names. */
export function policySummary(policy: PlacementPolicy, language: Language): readonly string[] {
  const rules = policy.rules.map(({ rule }) => rule);
  if (rules.length === 0) return [];
  const voters = sum(rules, 'voter');
  const learners = sum(rules, 'learner');
  const head = message(messages.head, {
    name: policy.name,
    voters,
    learners: learners === 0 ? message(messages.none) : message(messages.learners, { learners }),
  });
  const lines = [head, ...rules.map(ruleWords), ...losses(rules, voters)];
  return lines.map((line) => render(line, language));
}

function sum(rules: readonly Rule[], role: 'voter' | 'learner'): number {
  return rules.reduce((total, rule) => total + (peerRoleOf(rule.role) === role ? rule.count : 0), 0);
}

/** Judges the loss of each location in the constraints, from the fewest and the most voters that it can hold. */
function losses(rules: readonly Rule[], voters: number): Message[] {
  const spare = spareMembers(voters);
  const voting = rules.filter(({ role }) => role !== 'learner');
  const places = new Map<string, { readonly key: string; readonly value: string }>();
  for (const { labelConstraints } of voting) {
    for (const { key, op, values } of labelConstraints) {
      if (op !== 'in') continue;
      for (const value of values) places.set(`${key}=${value}`, { key, value });
    }
  }
  return [...places].map(([place, { key, value }]) => {
    const held = voting.map((rule) => range(rule, key, value));
    const least = held.reduce((total, { low }) => total + low, 0);
    const most = held.reduce((total, { high }) => total + high, 0);
    if (most <= spare) return message(messages.survives, { place });
    return message(least > spare ? messages.fails : messages.depends, { place });
  });
}

function range({ count, labelConstraints }: Rule, key: string, value: string): { low: number; high: number } {
  const own = labelConstraints.filter((constraint) => constraint.key === key);
  if (own.some(({ op, values }) => (op === 'in') !== values.includes(value))) return { low: 0, high: 0 };
  const isPinned = own.some(({ op, values }) => op === 'in' && values.length === 1);
  return { low: isPinned ? count : 0, high: count };
}
