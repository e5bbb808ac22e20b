/**
 * Parses the constraints of an SQL placement policy, such as `+zone=z1`, and checks that they are compatible. Source:
 * pingcap/tidb, pkg/ddl/placement/constraint.go, NewConstraint, ConstraintCompatibleWith.
 */

import type { Finding } from '../../../base/findings/finding';
import { message } from '../../../base/messages/message';
import type { LabelConstraint } from '../../../engines/placement/model/rule';
import type { ConstraintPlaces, PlacedWord } from '../../cluster/placement';
import { sliceWord, splitWord, trimWord } from './constraint-list';
import { messages, policyFinding } from './messages';

/** A constraint in PD's form, with the places of its parts and its text as written. */
export interface PolicyConstraint {
  readonly constraint: LabelConstraint;
  readonly places: ConstraintPlaces;
  readonly text: string;
}

export interface ConstraintsResult {
  readonly constraints: readonly PolicyConstraint[];
  readonly findings: readonly Finding[];
}

export function readConstraints(words: readonly PlacedWord[]): ConstraintsResult {
  const findings: Finding[] = [];
  const constraints: PolicyConstraint[] = [];
  for (const word of words) {
    const parsed = readConstraint(trimWord(word));
    const isFinding = 'code' in parsed;
    if (isFinding) findings.push(parsed);
    else constraints.push(parsed);
  }
  const combined = combineConstraints(constraints);
  return { constraints: combined.constraints, findings: [...findings, ...combined.findings] };
}

const example = '+zone=z1';

/** Parses one constraint. Returns a finding if it is invalid. */
export function readConstraint(word: PlacedWord): PolicyConstraint | Finding {
  const syntaxError = () =>
    policyFinding(['bad-constraint', 'error'], word.at, messages.constraint, {
      args: { text: word.text, example },
    });
  const { text } = word;
  // A word with `#` is an attribute. The only one is `#evict-leader`, which the caller has removed where it is valid.
  if (text.startsWith('#'))
    return policyFinding(['bad-constraint', 'error'], word.at, messages.attribute, { args: { text } });
  const sign = text[0];
  const [key, value, ...extraParts] = splitWord(sliceWord(word, 1, text.length), '=');
  if ((sign !== '+' && sign !== '-') || key === undefined || value === undefined || extraParts.length > 0)
    return syntaxError();
  if (key.text === '' || value.text === '') return syntaxError();
  if (sign === '+' && key.text === 'engine' && /^tiflash(?:,|$)/i.test(value.text))
    return policyFinding(['bad-constraint', 'error'], word.at, messages.tiflash);
  const values = value.text.split(',');
  return {
    text,
    constraint: { key: key.text, op: sign === '+' ? 'in' : 'notIn', values },
    places: { at: word.at, key: key.at, values: splitWord(value, ',').map(({ at }) => at) },
  };
}

/** Combines constraints that must all hold. Drops duplicates and reports contradictions. */
export function combineConstraints(candidates: readonly PolicyConstraint[]): ConstraintsResult {
  const constraints: PolicyConstraint[] = [];
  const findings: Finding[] = [];
  for (const candidate of candidates) {
    const relations = constraints.map((other) => relation(candidate.constraint, other.constraint));
    const conflicting = constraints[relations.indexOf('contradicts')];
    if (conflicting !== undefined) {
      const args = { text: candidate.text, other: conflicting.text };
      const related = [{ at: conflicting.places.at, message: message(messages.other, args) }];
      findings.push(
        policyFinding(['conflict', 'error'], candidate.places.at, messages.conflict, { args, related }),
      );
    } else if (!relations.includes('same')) constraints.push(candidate);
  }
  return { constraints, findings };
}

function relation(a: LabelConstraint, b: LabelConstraint): 'same' | 'contradicts' | 'compatible' {
  if (a.key !== b.key) return 'compatible';
  // As in TiDB, the lists are compared only up to the length of the shorter one.
  const sameValues = a.values.every((value, index) => index >= b.values.length || value === b.values[index]);
  if (a.op === b.op && sameValues) return 'same';
  if (a.op !== b.op) return sameValues ? 'contradicts' : 'compatible';
  // `+zone=a` contradicts `+zone=b`, but `-zone=a` is compatible with `-zone=b`.
  return a.op === 'in' ? 'contradicts' : 'compatible';
}
