import { remembered } from '../../../base/collections/remembered';
import { message, tr } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import { shortfallHeadline } from '../../conditions/missing-replicas';
import { symptomOf } from './cause';
import { repairCauses } from './causes/repairs';
import type { EvidenceOf } from './evidence';

/** Counts the Regions of the dump that have fewer peers than `max-replicas`. */
const shortRegionCount = remembered(({ described: { regions, view } }: EvidenceOf<never>): number => {
  const starts = regions?.columns.starts.subarray(0, regions.count + 1) ?? new Uint32Array();
  const { maxReplicas } = view.config.replication;
  return starts.filter((start, index) => (starts[index + 1] ?? Infinity) - start < maxReplicas).length;
});

/** The counts show that replicas are missing, or Regions lack peers that PD cannot add, although no store is down or leaving. */
export const tooFewPeers = symptomOf({
  what: 'not-repaired',
  has: 'less',
  isOfCluster: true,
  fields: ['regionCount'],
  find: (evidence) =>
    evidence.tikv.every(({ state, store }) => state === 'Up' || store.regionCount === 0) &&
    (evidence.described.shortfall || (shortRegionCount(evidence) > 0 && evidence.stuck().length > 0))
      ? evidence.up.slice(0, 1)
      : [],
  describe: (evidence) =>
    evidence.described.shortfall && !evidence.described.regions?.isWhole
      ? shortfallHeadline(evidence.described.shortfall)
      : message(tr('Replicas are missing in {count} of the Regions'), {
          count: printNumber(shortRegionCount(evidence)),
        }),
  causes: repairCauses,
});
