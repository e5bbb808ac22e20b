/** Peers that placement rules ask for and stores have no room for: the same for files and policies. */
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

/** Rules that too few stores match, each alone, then those of a policy together. */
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

/** Rules for TiFlash are TiDB's own, and wait for TiFlash to come. Unknown labels are told where they stand. */
function isJudged(written: WrittenRule, stores: readonly RuleStore[]): boolean {
  const isTiFlash = written.rule.labelConstraints.some(({ key }) => key === 'engine');
  return !isTiFlash && !hasUnknownLabel(written, stores);
}

/** Only a policy's rules are sure to hold for one Region together. */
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

/** How many peers can have a store of their own: a greatest matching, by augmenting paths. */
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
