/**
 * Offers a design without its room for a repair. With one replica in each zone, that room takes one more machine in
 * each. Three stores keep no such room, so a design goes from three stores straight to nine.
 */

import { holdingShareOf } from '../../../answers/size/futures';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import { printShare } from '../../../base/units/print';
import { wantedRepairWay } from '../../../input/formats/plan/plan';
import { recommendedShare } from '../../../model/results/design-result';
import { acceptOrRefuse } from '../accept';
import type { FoundDesign } from '../attempt';
import { costOf } from '../catalogue';
import { candidateFiles } from '../files';
import { nodesPerMachineOf } from '../sharing';
import { type Wish, withPlanChanges } from '../wish';

const offer = tr(
  '{count} TiKV instead of {own} would also last, and cost {share} less. But PD may then lack the room to rebuild a lost machine. Until you replace it, a second failure can stop service. To accept that, set `objectives.repair` to `replace`.',
);

/** The least share of the bill for which it is worth giving up the repair. */
const minSaving = 0.1;

/** Tries the design with one TiKV machine less in each zone, and returns the offer if that is likely to last too. */
export function* fewerStoresOffer(wish: Wish, { candidate, design }: FoundDesign): Steps<Message[]> {
  if (candidate === undefined || wantedRepairWay(wish.plan) !== 'anywhere') return [];
  const { level, domains, replicas, nodes } = candidate;
  if (level === 'host' || domains.length !== replicas) return [];
  const tikv = { ...nodes.tikv, count: nodes.tikv.count - domains.length };
  const saving = (domains.length * costOf(tikv.machine)) / design.costPerMonth;
  if (tikv.count <= replicas || saving < minSaving) return [];
  const trial = { ...withPlanChanges(wish, { 'objectives.repair': 'replace' }), isTrial: true };
  const verdict = yield* acceptOrRefuse(
    candidateFiles(trial, { ...candidate, nodes: { ...nodes, tikv } }),
    trial,
  );
  if ('cause' in verdict || holdingShareOf(verdict.cluster, wish.options.horizon) < recommendedShare)
    return [];
  const stores = nodesPerMachineOf(wish, 'tikv', tikv.machine);
  return [
    message(offer, {
      count: stores * tikv.count,
      own: stores * nodes.tikv.count,
      share: printShare(saving, 'rough'),
    }),
  ];
}
