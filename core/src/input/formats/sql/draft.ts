/**
 * Defines and merges draft rules. An SQL placement policy is first translated into drafts: PD placement rules without
 * an ID and a key range.
 */

import type { Place } from '../../../base/text/tree/node';
import type { RuleRole } from '../../../engines/placement/model/rule';
import type { PolicyConstraint } from './constraint';

export interface DraftRule {
  readonly role: RuleRole;
  readonly count: number;
  readonly constraints: readonly PolicyConstraint[];
  /** The place of the option that asks for the rule. */
  readonly at: Place;
  readonly countAt: Place;
}

/**
 * Merges drafts with the same role and constraints, and keeps their order. If all drafts that may lead (the roles
 * `leader` and `voter`) have the leader's constraints, a separate leader rule is needless. All voting drafts with
 * those constraints then become one voter rule. Source: pingcap/tidb, pkg/ddl/placement/bundle.go, Tidy.
 */
export function mergeDraftRules(drafts: readonly DraftRule[]): DraftRule[] {
  const mergedDrafts = merge(
    drafts.filter(({ count }) => count > 0),
    (draft) => `${fingerprint(draft)}\n${draft.role}`,
  );
  const draftsThatMayLead = mergedDrafts.filter(({ role }) => role === 'leader' || role === 'voter');
  const leadingFingerprints = new Set(draftsThatMayLead.map(fingerprint));
  const leader = mergedDrafts.find(({ role }) => role === 'leader');
  if (leader === undefined || leadingFingerprints.size !== 1) return mergedDrafts;
  const leaderFingerprint = fingerprint(leader);
  const votesOnLeaderStores = (draft: DraftRule) =>
    draft.role !== 'learner' && fingerprint(draft) === leaderFingerprint;
  const canMergeLeader = mergedDrafts.filter(votesOnLeaderStores).length > 1;
  return merge(
    mergedDrafts.map((draft) =>
      canMergeLeader && votesOnLeaderStores(draft) ? { ...draft, role: 'voter' as const } : draft,
    ),
    (draft) => `${fingerprint(draft)}\n${draft.role}`,
  );
}

/** Merges the drafts that have the same key, and adds up their counts. */
function merge(drafts: readonly DraftRule[], keyOf: (draft: DraftRule) => string): DraftRule[] {
  const merged = new Map<string, DraftRule>();
  for (const draft of drafts) {
    const earlier = merged.get(keyOf(draft));
    merged.set(
      keyOf(draft),
      earlier === undefined ? draft : { ...earlier, count: earlier.count + draft.count },
    );
  }
  return [...merged.values()];
}

/** Returns a key that is equal for drafts with the same constraints, in any order. */
function fingerprint({ constraints }: DraftRule): string {
  return constraints
    .map(({ constraint: { key, op, values } }) => `${key}|${op}|${[...values].sort().join(',')}`)
    .sort()
    .join('\n');
}
