import type { Rule, RuleRole } from '../model/rule';

/** Whether a peer is another than the rule asks for, by its role or by being a witness or none. */
export function differs(
  rule: Pick<Rule, 'role' | 'isWitness'>,
  isLearner: boolean,
  isWitness: boolean,
  leads: boolean,
  supportsWitness: boolean,
): boolean {
  const wantsWitness = supportsWitness && rule.isWitness;
  return isWitness !== wantsWitness || !hasRole(isLearner, leads, rule.role);
}

function hasRole(isLearner: boolean, leads: boolean, role: RuleRole): boolean {
  switch (role) {
    case 'voter':
      return !isLearner;
    case 'leader':
      return leads;
    case 'follower':
      return !isLearner && !leads;
    case 'learner':
      return isLearner;
  }
}
