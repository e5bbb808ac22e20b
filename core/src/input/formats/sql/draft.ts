/** Defines the draft rules that a policy is translated into, and merges drafts that select the same stores. */

import type { Place } from '../../../base/text/tree/node';
import type { RuleRole } from '../../../engines/placement/model/rule';
import type { PolicyConstraint } from './constraint';

export interface Draft {
  readonly role: RuleRole;
  readonly count: number;
  readonly constraints: readonly PolicyConstraint[];
  /** The place of the option that asks for the rule. */
  readonly at: Place;
  readonly countAt: Place;
}

/**
 * Merges drafts with the same role and constraints, and keeps their order. If only the leader's stores may lead, the
 * leader and the other voting peers on those stores become one voter rule. Source: pingcap/tidb,
 * pkg/ddl/placement/bundle.go, Tidy.
 */
export function tidy(drafts: readonly Draft[]): Draft[] {
  const byRole = merge(
    drafts.filter(({ count }) => count > 0),
    (draft) => `${fingerprint(draft)}\n${draft.role}`,
  );
  const mayLead = byRole.filter(({ role }) => role === 'leader' || role === 'voter');
  const leading = new Set(mayLead.map(fingerprint));
  const leader = byRole.find(({ role }) => role === 'leader');
  if (leader === undefined || leading.size !== 1) return byRole;
  const own = fingerprint(leader);
  const joins = (draft: Draft) => draft.role !== 'learner' && fingerprint(draft) === own;
  const joined = byRole.filter(joins).length > 1;
  return merge(
    byRole.map((draft) => (joined && joins(draft) ? { ...draft, role: 'voter' as const } : draft)),
    (draft) => `${fingerprint(draft)}\n${draft.role}`,
  );
}

function merge(drafts: readonly Draft[], keyOf: (draft: Draft) => string): Draft[] {
  const merged = new Map<string, Draft>();
  for (const draft of drafts) {
    const known = merged.get(keyOf(draft));
    merged.set(keyOf(draft), known === undefined ? draft : { ...known, count: known.count + draft.count });
  }
  return [...merged.values()];
}

/** Returns a key that is equal for drafts with the same constraints, in any order. */
function fingerprint({ constraints }: Draft): string {
  return constraints
    .map(({ constraint: { key, op, values } }) => `${key}|${op}|${[...values].sort().join(',')}`)
    .sort()
    .join('\n');
}
