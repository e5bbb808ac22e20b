/** Reports placement rules and policies that ask for more peers than the matching stores can hold. */
import { tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import type { WrittenRule } from '../input/cluster/placement';
import type { RuleContext } from './context';
import { hasUnknownLabel } from './placement-labels';
import { type RuleSet, ruleSets, type SetKind } from './placement-sets';
import { keptByExclusiveLabel, type RuleStore, storesFor } from './placement-stores';
import type { Violation } from './rule';

const messages = {
  few: tr(
    'The rule asks for {count} peers, and {found} of {stores} stores can hold one: {missing} can never be placed, and PD treats such Regions as unhealthy.',
  ),
  exclusive: tr(
    'The rule asks for {count} peers, and {found} of {stores} stores can hold one: {missing} can never be placed, and PD treats such Regions as unhealthy. {kept} would match, but they have the exclusive label {label}: only rules that name it may use such a store.',
  ),
  together: tr(
    'Together the rules ask for {count} peers of a Region, each on its own store. The stores that match have room for {found}.',
  ),
} as const;

/** Reports each rule that too few stores match, or else a policy whose rules do not fit together. */
export function* tooFewStores(cluster: Cluster, context: RuleContext, kind: SetKind): Generator<Violation> {
  const sets = ruleSets(cluster, kind);
  if (context.tikv.length === 0 || sets.length === 0) return;
  const stores = context.ruleStores();
  for (const set of sets) {
    const asked = set.rules.filter((written) => isJudged(written, stores));
    const found = asked.map(({ rule }) => storesFor(rule, stores));
    let isAlone = false;
    for (const [index, { rule, countAt }] of asked.entries()) {
      const room = found[index]?.length ?? 0;
      if (room >= rule.count) continue;
      isAlone = true;
      const args = { count: rule.count, found: room, stores: stores.length, missing: rule.count - room };
      const [kept] = keptByExclusiveLabel(rule, stores);
      if (kept === undefined) yield { at: countAt, template: messages.few, args };
      else yield { at: countAt, template: messages.exclusive, args: { ...args, ...kept } };
    }
    if (!isAlone && asked.length === set.rules.length) yield* together(set, found);
  }
}

/** Returns false for TiFlash's rules, whose nodes may be added later, and for rules already reported for unknown labels. */
function isJudged(written: WrittenRule, stores: readonly RuleStore[]): boolean {
  const isTiFlash = written.rule.labelConstraints.some(({ key }) => key === 'engine');
  return !isTiFlash && !hasUnknownLabel(written, stores);
}

/** Checks the rules of a policy together. Rules in a file may be for different Regions, so they are skipped. */
function* together(
  { policy, rules }: RuleSet,
  found: readonly (readonly RuleStore[])[],
): Generator<Violation> {
  if (policy === undefined || rules.length < 2) return;
  const wanted = rules.flatMap(({ rule }, index) =>
    Array.from({ length: rule.count }, () => (found[index] ?? []).map(({ store }) => store.id)),
  );
  const placed = mostPlaced(wanted);
  if (placed === wanted.length) return;
  yield { at: policy.at, template: messages.together, args: { count: wanted.length, found: placed } };
}

/** Returns how many peers can each have their own store: a maximum matching, found by augmenting paths. */
function mostPlaced(wanted: readonly (readonly number[])[]): number {
  const peerOf = new Map<number, number>();
  const place = (peer: number, tried: Set<number>): boolean =>
    (wanted[peer] ?? []).some((store) => {
      if (tried.has(store)) return false;
      tried.add(store);
      const holder = peerOf.get(store);
      if (holder !== undefined && !place(holder, tried)) return false;
      peerOf.set(store, peer);
      return true;
    });
  return wanted.filter((_, peer) => place(peer, new Set())).length;
}
