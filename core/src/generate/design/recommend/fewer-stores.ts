/**
 * Finds the recommended design without its room for a repair. With one replica in each zone, that room takes one more
 * machine in each. Three stores keep no such room, so the recommendation goes from three stores straight to nine.
 */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import { printMostShare } from '../../../base/units/print';
import { type Design, recommendedShare } from '../../../model/results/design-result';
import type { FoundDesign } from '../attempt';
import { costOf } from '../catalogue';
import { checkCandidate } from '../new-cluster';
import { likelihoodOf, type Wish, withPlanChanges } from '../wish';
import { disksOf } from './disks';

const messages = {
  upTo: tr(
    '{count} TiKV instead of {own} can rebuild a lost machine only up to {share} full. Beyond that, a second failure can stop service. Their plan file sets `repair` to `replace`.',
  ),
  withRoom: tr(
    '{count} TiKV instead of {own} keep no room to rebuild a lost machine. Until you replace it, a second failure can stop service. Their plan file sets `repair` to `replace`.',
  ),
};

/** The least share of the bill for which it is worth giving up the repair. */
const minSaving = 0.1;

/** Disks that start below this fill look nearly empty to their buyer, so the step below is shown whatever it saves. */
const nearlyEmpty = 1 / 3;

/** Below this likelihood, the nodes are more likely to run short than to last. */
const evenOdds = 0.5;

/**
 * Tries the recommended design with one TiKV machine less in each zone. Returns it with its wish if it saves enough and
 * is as sound. Two machines in each zone, in place of three that start nearly empty, need only be more likely than not
 * to last. A plan that asks for a repair gets no such design.
 */
export function* fewerStoresDesign(
  given: Wish,
  cheapest: FoundDesign,
  { candidate, design, described }: FoundDesign,
): Steps<{ readonly wish: Wish; readonly found: FoundDesign } | undefined> {
  const { repair, rebuild } = given.plan.objectives;
  if (candidate === undefined || candidate.isAllShared || (repair ?? rebuild) !== undefined) return undefined;
  const { level, domains, replicas, nodes } = candidate;
  if (level === 'host' || domains.length !== replicas) return undefined;
  const tikv = { ...nodes.tikv, count: nodes.tikv.count - domains.length };
  const fillsGap = tikv.count === 2 * replicas && (disksOf(described).disks?.fill ?? 1) < nearlyEmpty;
  const saving = (domains.length * costOf(tikv.machine)) / design.costPerMonth;
  if (tikv.count <= replicas || (saving < minSaving && !fillsGap)) return undefined;
  const wish = withPlanChanges(given, { 'objectives.repair': 'replace' });
  const found = yield* checkCandidate(wish, { ...candidate, nodes: { ...nodes, tikv } });
  if ('cause' in found || found.design.costPerMonth === cheapest.design.costPerMonth) return undefined;
  const likelihood = likelihoodOf(wish, found.described);
  return likelihood >= (fillsGap ? evenOdds : recommendedShare) ? { wish, found } : undefined;
}

/** Returns the sentences on what the design with fewer stores gives up. */
export function fewerStoresOffer(fewer: Design, { design }: FoundDesign): Message {
  const [count = 0, own = 0] = [fewer, design].map(
    ({ nodes }) => nodes.find(({ component }) => component === 'tikv')?.count,
  );
  const maxFill = fewer.repair?.maxFill;
  return maxFill === undefined || maxFill < (fewer.disks?.fill ?? 0)
    ? message(messages.withRoom, { count, own })
    : message(messages.upTo, { count, own, share: printMostShare(maxFill) });
}
