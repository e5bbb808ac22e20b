/** Lists what an answer assumes about the placement of the copies, one sentence each. */

import { type Message, type MessageArguments, message, type Template, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { printShare } from '../../base/units/print';
import { assumedFillOf } from '../../model/capacity/losses/assumed-fill';
import { marginOfError } from '../judge/copies/region-sample';
import type { RulePart } from '../judge/copies/rule-parts';
import type { SurvivalModel } from '../judge/model';
import { ruleWords } from '../judge/rule-text';
import { maxCountedDomains } from './matrix';

const messages = {
  sample: tr(
    'Shares are counted over {count} sample Regions, placed by PD’s rules and balanced by its region scores: the error is at most ± {spread}. The range covers all such placements.',
  ),
  byCounts: tr('Each store’s share of the sample follows its Region count in the pd-ctl output.'),
  stuck: tr(
    'About {share} of the Regions have replicas closer together than necessary. PD looks only at the replica that is nearest to the others, and does not improve such a Region. How many there are depends on how the cluster grew; the range covers any number.',
  ),
  equalDisks: tr('Disks are assumed to be equal: not all of their sizes are known.'),
  fill: tr(
    'It is not known how full the disks are. {fill} is assumed, and the shares of unequal disks depend on it.',
  ),
  fewCopies: tr(
    'By the stores’ counts, the mean number of replicas of a Region is only {count}. `pd-ctl region` shows where they are.',
  ),
  counted: tr('Shares are counted over the {count} Regions in the pd-ctl output, by their peers and roles.'),
  manyDomains: tr(
    'There are more than {max} failure domains at the level {level}. One pair is counted for all pairs in equivalent locations.',
  ),
  down: tr('Already failed, and counted as failed in every case: {stores}.'),
  byFormula: tr(
    'Shares are averages over the placements that PD arrives at, with disks of equal size. The range covers all such placements.',
  ),
  uneven: tr(
    'Failure domains have unequal numbers of stores, so the shares are approximate: PD is assumed to balance the stores as far as the isolation of replicas allows.',
  ),
  loadsUnknown: tr(
    'Unequal domains are nested, so the range covers everything that isolation allows, however full the stores are.',
  ),
  inexact: tr(
    'Labels are missing or differ in case, and finer labels repeat, so the failure domains do not nest. The shares are approximate, and the range covers any placement.',
  ),
  unmatchedRule: tr(
    'Ignored, because no store matches it: {rule}. PD refuses such a rule when it is set. If a rule loses its last store later, its replicas are missing, and balance-region moves no Region under it.',
  ),
  tooFewPlaced: tr('Only {placed} of {replicas} replicas of a Region can be placed, even without a failure.'),
};

/**
 * Returns the assumptions about the placement of one data class. They depend on where the placement comes from: a dump
 * (then `model.copysets` is set), a sample, or a formula.
 */
export function placementAssumptions(model: SurvivalModel): Message[] {
  const { described, ruleParts, copysets, down, byRole, levels, unmatchedRules } = model;
  if (byRole.stores.length === 0) return [];
  const assumptions: Message[] = [];
  const note = (template: Template, args?: MessageArguments) => assumptions.push(message(template, args));
  for (const rule of unmatchedRules) note(messages.unmatchedRule, { rule: ruleWords(rule) });
  const { regions } = described;
  const sample = model.regionSample();
  if (copysets !== undefined && regions?.isWhole) {
    note(messages.counted, { count: regions.count });
    for (const { level, domains } of levels) {
      if (domains.length > maxCountedDomains) note(messages.manyDomains, { level, max: maxCountedDomains });
    }
  } else if (described.fewCopies !== undefined) {
    note(messages.fewCopies, { count: described.fewCopies.count });
  } else if (sample !== undefined) {
    // The margin of error is largest for a fraction of 0.5 and a single failure.
    note(messages.sample, { count: sample.count, spread: printShare(marginOfError(sample, 0.5, 1)) });
    if (model.sampleInput.peers !== undefined) note(messages.byCounts);
    if (sample.stuckShare > 0) note(messages.stuck, { share: printShare(sample.stuckShare) });
    if (model.sampleInput.disks === 'equal') note(messages.equalDisks);
    if (model.sampleInput.disks === 'assumed')
      note(messages.fill, { fill: printShare(assumedFillOf(described)) });
  } else {
    note(messages.byFormula);
    // A `RulePart` models the copies of one placement rule. `isEven` is false if PD has to choose among unequal failure
    // domains. `areLoadsKnown` is false if it has to choose again inside such a domain.
    const hasKnownLoads = ({ spreads, tree, placed }: RulePart) =>
      spreads.areLoadsKnown(tree.root.shape, placed);
    if (!ruleParts.every(({ spreads, tree, placed }) => spreads.isEven(tree.root.shape, placed))) {
      note(messages.uneven);
    }
    if (!ruleParts.every(hasKnownLoads)) note(messages.loadsUnknown);
  }
  // A `tree` of failure domains is `exact` if it agrees with PD on how far apart any two stores are. Missing labels can
  // prevent that.
  if (copysets === undefined && !ruleParts.every(({ tree }) => tree.exact)) note(messages.inexact);
  if (down.size > 0) {
    const names = [...down].flatMap((index) => byRole.stores[index]?.name ?? []);
    note(messages.down, { stores: abbreviatedList(names) });
  }
  // Compare the number of voters that PD can place with the number that the rules require.
  const placed = Math.min(model.placed, sample?.fewestVoters ?? model.placed);
  const { replicas } = model;
  if (placed < replicas && !model.labelsUnknown) note(messages.tooFewPlaced, { placed, replicas });
  return assumptions;
}
