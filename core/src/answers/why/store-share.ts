/** Answers why a store is empty, or fuller than the others: its share of the copies and leaders, and the cause. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes } from '../../base/units/print';
import { mismatchOf } from '../../engines/placement/label-mismatch';
import type { Store } from '../../engines/placement/model/store';
import type { Description } from '../../model/description/describe';
import type { StoreShare, StoreWhy } from '../../model/results/why-result';
import { mayLead } from '../diagnosis/store-state';
import type { Hypothesis } from './hypothesis';

const messages = {
  refused: tr('It gets no more, because {why}.'),
  balancing: tr(
    'Nothing in its labels, rules or disk explains that, so PD has probably not finished balancing.',
  ),
  noLabel: tr(
    'It has no label {level}, so PD counts it as being in the same {level} as every other store. Give it the label.',
  ),
  weight: tr('Its region weight is {weight}, and PD balances the copies by weight.'),
  rules: tr('The placement rules give it other data than they give the other stores.'),
  domain: tr(
    'PD keeps the copies of a Region in different {level}s. Its {level} {name} has {count} of the {all} stores, which divide that part of the copies.',
  ),
  disk: tr(
    'Its disk has {own}, and the mean is {mean}. PD balances by a score that counts the capacity and the free space.',
  ),
  noLeaders: tr('It takes no leaders, because {why}.'),
  fewLead: tr('The placement rules let only {count} of the {all} stores lead.'),
  leaderWeight: tr('Its leader weight is {weight}.'),
};

/** A share that differs from another by less than this part counts as equal. The sample is not more exact. */
const tolerance = 0.15;

const differs = (share: number, from: number) => Math.abs(share - from) > tolerance * from;

/** Returns the share of a TiKV store that is up, or undefined for any other store. */
export function storeShareOf(
  { described, layout }: Hypothesis,
  why: Unrendered<StoreWhy>,
): Unrendered<StoreShare> | undefined {
  const stores = described.stores.flatMap(({ node, store, state }) =>
    node.role === 'tikv' && state === 'Up' ? store : [],
  );
  const store = stores.find(({ id }) => id === why.id);
  if (store === undefined) return undefined;
  const shareBy = (countOf: (one: Store) => number) => countOf(store) / (sum(stores.map(countOf)) || 1);
  const peers = groupBy(
    layout.regions.flatMap((region) => region.peers),
    ({ storeId }) => storeId,
  );
  const leaders = groupBy(layout.regions, ({ leader }) => leader?.storeId);
  const settled = shareBy(({ id }) => peers.get(id)?.length ?? 0);
  const isMeasured = described.dumps.includes('store') && stores.some(({ regionCount }) => regionCount > 0);
  const shares = {
    copies: isMeasured ? shareBy(({ regionCount }) => regionCount) : settled,
    leaders: shareBy(({ id, leaderCount }) => (isMeasured ? leaderCount : (leaders.get(id)?.length ?? 0))),
    even: 1 / stores.length,
  };
  const { copies, even } = shares;
  const lastingCause = differs(copies, even) ? copyCause(described, stores, store, why) : undefined;
  const causes = [
    ...(differs(copies, even)
      ? [lastingCause ?? message(isMeasured ? messages.balancing : messages.rules)]
      : []),
    ...(differs(shares.leaders, even) ? leaderCauses(described, stores, store, why) : []),
  ];
  const isEmpty = copies < tolerance * even && (!isMeasured || lastingCause !== undefined);
  return { ...shares, isMeasured, isEmpty, ...(causes.length > 0 && { cause: paragraph(causes) }) };
}

/** Returns the first fact that sets the store apart from the others, in the order in which PD decides. */
function copyCause(
  { view, rules }: Description,
  stores: readonly Store[],
  store: Store,
  why: Unrendered<StoreWhy>,
): Message | undefined {
  const meanCount = sum(stores.map(({ regionCount }) => regionCount)) / stores.length;
  const [refusal] = store.regionCount > meanCount ? [] : why.takesPeers;
  if (refusal !== undefined) return message(messages.refused, { why: refusal.sentence });
  const voterRules = (rules?.rules ?? []).filter((rule) =>
    stores.some((one) => !mismatchOf(one, rule.labelConstraints)),
  );
  const rulesOf = (one: Store) => voterRules.map((rule) => !mismatchOf(one, rule.labelConstraints)).join();
  if (stores.some((one) => rulesOf(one) !== rulesOf(store))) return message(messages.rules);
  const levels = voterRules[0]?.locationLabels ?? view.config.replication.locationLabels;
  const labelOf = ({ labels }: Store, level: string) =>
    labels.find(({ key }) => key.toLowerCase() === level.toLowerCase())?.value;
  const unlabelled = levels.find(
    (level) => !labelOf(store, level) && stores.some((one) => labelOf(one, level)),
  );
  if (unlabelled !== undefined) return message(messages.noLabel, { level: unlabelled });
  if (stores.some(({ regionWeight }) => regionWeight !== store.regionWeight))
    return message(messages.weight, { weight: store.regionWeight });
  let siblings = stores;
  for (const level of levels) {
    const domains = groupBy(siblings, (one) => labelOf(one, level));
    const name = labelOf(store, level) ?? '';
    const own = domains.get(labelOf(store, level)) ?? [store];
    if (own.length * domains.size !== siblings.length)
      return message(messages.domain, { level, name, count: own.length, all: siblings.length });
    siblings = own;
  }
  const meanBytes = sum(stores.map(({ capacityBytes }) => capacityBytes)) / stores.length;
  if (stores.some(({ capacityBytes }) => differs(capacityBytes, meanBytes)))
    return message(messages.disk, { own: printBytes(store.capacityBytes), mean: printBytes(meanBytes) });
  return undefined;
}

function leaderCauses(
  { rules }: Description,
  stores: readonly Store[],
  { leaderWeight }: Store,
  { takesLeaders: [refusal] }: Unrendered<StoreWhy>,
): Message[] {
  if (refusal !== undefined) return [message(messages.noLeaders, { why: refusal.sentence })];
  const leading = stores.filter((one) => rules === undefined || mayLead(rules, one));
  if (leading.length < stores.length)
    return [message(messages.fewLead, { count: leading.length, all: stores.length })];
  return leaderWeight === 1 ? [] : [message(messages.leaderWeight, { weight: leaderWeight })];
}
