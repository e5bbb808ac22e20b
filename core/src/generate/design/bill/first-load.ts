/**
 * Finds the stores to start with if the size of the data on disk is only estimated. Loading the data measures it, so the
 * stores that are margin for that estimate need not be bought before.
 */

import type { Steps } from '../../../base/steps';
import { lowSpaceShare } from '../../../model/disks/account/limits';
import type { Design, DesignPurchase } from '../../../model/results/design-result';
import { diskWorkOf } from '../../../model/sizing/demand';
import { acceptOrRefuse } from '../accept';
import type { FoundDesign } from '../attempt';
import { candidateFiles } from '../files';
import { disksOf } from '../recommend/disks';
import { nodesPerMachineOf } from '../sharing';
import type { Wish } from '../wish';
import { fewerMachines } from './purchases';

/** The months for which the first stores must do. The load, the measurement and the delivery of more take that long. */
const firstMonths = 3;

/** If the high estimate of the data is less than this many times the middle one, a measurement changes little. */
const minUncertainty = 1.1;

/**
 * Returns the fewest of the design's stores that hold even the high estimate of today's data, and that pass all checks
 * for the first months by the middle estimates. Returns nothing if that takes all stores, or more than
 * the first purchase has.
 */
export function* firstLoadOf(
  wish: Wish,
  { candidate, described, design }: FoundDesign,
  [firstPurchase]: readonly DesignPurchase[],
): Steps<Pick<Design, 'firstLoad'>> {
  const { disks } = disksOf(described);
  const work = diskWorkOf(described.demand, 'tikv');
  if (candidate === undefined || candidate.isAllShared || !disks?.isEstimated || work === undefined)
    return {};
  const bytesAt = (end: 'mid' | 'high') => work.amount({ month: 0, end }, described.demand.subject.stores);
  const uncertainty = bytesAt('high') / bytesAt('mid');
  if (!(uncertainty >= minUncertainty)) return {};
  const { tikv } = candidate.nodes;
  const [step, stores] = [candidate.domains.length, nodesPerMachineOf(wish, 'tikv', tikv.machine)];
  const horizon = Math.min(firstMonths, wish.options.horizon);
  const trial = { ...wish, isTrial: true, options: { ...wish.options, horizon } };
  const forHighEstimate = (tikv.count * disks.fill * uncertainty) / lowSpaceShare(described.demand);
  const forFirstMonths = fewerMachines(trial, described, candidate, { counts: design.nodes }).nodes.tikv
    .count;
  const bought = firstPurchase?.nodes.find(({ component }) => component === 'tikv')?.count ?? 0;
  const fewest = Math.max(forFirstMonths, step * Math.ceil(forHighEstimate / step));
  for (let count = fewest; count * stores <= bought && count < tikv.count; count += step) {
    const nodes = { ...candidate.nodes, tikv: { ...tikv, count } };
    const verdict = yield* acceptOrRefuse(candidateFiles(trial, { ...candidate, nodes }), trial);
    const fill = 'cause' in verdict ? undefined : disksOf(verdict.described).disks?.fill;
    if (fill !== undefined) return { firstLoad: { count: count * stores, fill } };
  }
  return {};
}
