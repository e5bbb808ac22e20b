/** Reports placement rules and policies that ask for more peers than the matching stores can hold. */
import { tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import type { WrittenRule } from '../input/cluster/placement';
import type { RuleContext } from './context';
import { hasUnknownLabel } from './placement-labels';
import { ruleSets, type SetKind, type StatedRules } from './placement-sets';
import { excludedByExclusiveLabel, type RuleStore, storesFor } from './placement-stores';
import type { Violation } from './rule';

const messages = {
  tooFewStores: tr(
    'The rule asks for {count} peers, and {found} of {stores} stores can hold one: {missing} can never be placed, and PD treats such Regions as unhealthy.',
  ),
  exclusive: tr(
    'The rule asks for {count} peers, and {found} of {stores} stores can hold one: {missing} can never be placed, and PD treats such Regions as unhealthy. {kept} would match, but they have the exclusive label {label}: only rules that name it may use such a store.',
  ),
  together: tr(
    'Together the rules ask for {count} peers of a Region, each on its own store. The stores that match have room for {found}.',
  ),
} as const;

/**
 * Reports each rule that has too few matching stores. If every rule of a policy passes, also checks that there are
 * enough stores for all its rules together.
 */
export function* tooFewStores(cluster: Cluster, context: RuleContext, kind: SetKind): Generator<Violation> {
  const sets = ruleSets(cluster, kind);
  if (context.tikv.length === 0 || sets.length === 0) return;
  const stores = context.ruleStores();
  for (const set of sets) {
    const checkedRules = set.rules.filter((written) => shouldCheck(written, stores));
    const storesByRule = checkedRules.map(({ rule }) => storesFor(rule, stores));
    let hasReportedRule = false;
    for (const [index, { rule, countAt }] of checkedRules.entries()) {
      const matchingCount = storesByRule[index]?.length ?? 0;
      if (matchingCount >= rule.count) continue;
      hasReportedRule = true;
      const args = {
        count: rule.count,
        found: matchingCount,
        stores: stores.length,
        missing: rule.count - matchingCount,
      };
      // A store with an exclusive label may be used only by rules that name that label. The message explains this.
      const [excludedStore] = excludedByExclusiveLabel(rule, stores);
      if (excludedStore === undefined) yield { at: countAt, template: messages.tooFewStores, args };
      else yield { at: countAt, template: messages.exclusive, args: { ...args, ...excludedStore } };
    }
    if (!hasReportedRule && checkedRules.length === set.rules.length)
      yield* checkRulesTogether(set, storesByRule);
  }
}

/**
 * Returns true if the rule should be checked. TiFlash's rules are skipped, because TiFlash may be added later. A rule
 * that is already reported for an unknown label is skipped too.
 */
function shouldCheck(written: WrittenRule, stores: readonly RuleStore[]): boolean {
  const isTiFlash = written.rule.labelConstraints.some(({ key }) => key === 'engine');
  return !isTiFlash && !hasUnknownLabel(written, stores);
}

/**
 * Checks that all peers of a set can each have their own store. A rule file counts only if all its rules apply to the
 * same Regions.
 */
function* checkRulesTogether(
  { policy, rules }: StatedRules,
  storesByRule: readonly (readonly RuleStore[])[],
): Generator<Violation> {
  const scopes = new Set(rules.map(({ rule }) => `${rule.groupId} ${rule.startKey} ${rule.endKey}`));
  const applyTogether = scopes.size === 1 && !rules.some(({ rule }) => rule.override);
  const at = policy?.at ?? (applyTogether ? rules.at(-1)?.countAt : undefined);
  if (at === undefined || rules.length < 2) return;
  const storeIdsByPeer = rules.flatMap(({ rule }, index) =>
    Array.from({ length: rule.count }, () => (storesByRule[index] ?? []).map(({ store }) => store.id)),
  );
  const placeableCount = maxPlaceablePeers(storeIdsByPeer);
  if (placeableCount === storeIdsByPeer.length) return;
  yield {
    at,
    template: messages.together,
    args: { count: storeIdsByPeer.length, found: placeableCount },
  };
}

/** Returns how many peers can each have their own store: a maximum matching, found by augmenting paths. */
function maxPlaceablePeers(storeIdsByPeer: readonly (readonly number[])[]): number {
  const peerByStore = new Map<number, number>();
  // Finds a store for a peer. A store that is taken can be used if its peer can move to another store.
  const assignStore = (peer: number, tried: Set<number>): boolean =>
    (storeIdsByPeer[peer] ?? []).some((store) => {
      if (tried.has(store)) return false;
      tried.add(store);
      const holder = peerByStore.get(store);
      if (holder !== undefined && !assignStore(holder, tried)) return false;
      peerByStore.set(store, peer);
      return true;
    });
  return storeIdsByPeer.filter((_, peer) => assignStore(peer, new Set())).length;
}
