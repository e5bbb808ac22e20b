/** Lists what an answer assumes about the placement of the copies, one sentence each. */

import { assumedFill } from '../../base/facts/assumed-fill';
import { type Arguments, type Message, message, type Template, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { listed } from '../conditions/name-lists';
import { spreadOf } from '../judge/copies/region-sample';
import type { RulePart } from '../judge/copies/rule-parts';
import type { SurvivalModel } from '../judge/model';
import { ruleWords } from '../judge/rule-text';
import { countedMax } from './matrix';

const messages = {
  sample: tr(
    'Shares are counted over {count} sample Regions, placed by PD’s rules and balanced by its region scores: the error is at most ± {spread}. The range covers all such placements.',
  ),
  byCounts: tr('Each store has as large a part of the sample as its count of Regions in the dump gives it.'),
  stuck: tr(
    'About {share} of the Regions have copies closer together than necessary. PD looks only at the copy that is nearest to the others, and does not improve such a Region. How many there are depends on how the cluster grew; the range covers any number.',
  ),
  equalDisks: tr('Disks are assumed to be equal: not all of their sizes are known.'),
  fill: tr(
    'It is not known how full the disks are. {fill} is assumed, and the shares of unequal disks depend on it.',
  ),
  counted: tr('Shares are counted over the {count} Regions of the dump, by their peers and roles.'),
  sampled: tr(
    'There are more than {max} domains of {level}. One pair is counted for all pairs in equivalent places.',
  ),
  down: tr('Already failed, and counted as failed in every case: {stores}.'),
  settled: tr(
    'Shares are averages over the placements that PD arrives at, with disks of equal size. The range covers all such placements.',
  ),
  uneven: tr(
    'Failure domains have unequal numbers of stores, so the shares are approximate: PD is assumed to balance the stores as far as the isolation of copies allows.',
  ),
  loadsUnknown: tr(
    'Unequal domains are nested, so the range covers everything that isolation allows, however full the stores are.',
  ),
  inexact: tr(
    'Labels are missing or differ in case, and finer labels repeat, so the places do not nest. The shares are approximate, and the range covers any placement.',
  ),
  nowhere: tr(
    'Ignored, because no store matches it: {rule}. PD refuses such a rule when it is set. If a rule loses its last store later, its copies are missing, and balance-region moves no Region under it.',
  ),
  placed: tr('Only {placed} of {replicas} copies of a Region have a place, even without a failure.'),
};

/** Returns how the placement of one class of data is obtained: counted from a dump or a sample, or by formula. */
export function placementAssumptions(model: SurvivalModel): Message[] {
  const { cluster, parts, copysets, down, where, levels, nowhere } = model;
  if (where.stores.length === 0) return [];
  const lines: Message[] = [];
  const note = (template: Template, args?: Arguments) => lines.push(message(template, args));
  for (const rule of nowhere) note(messages.nowhere, { rule: ruleWords(rule) });
  const { regions } = cluster;
  const steady = model.steady();
  if (copysets !== undefined && regions !== undefined) {
    note(messages.counted, { count: regions.count });
    for (const { level, domains } of levels) {
      if (domains.length > countedMax) note(messages.sampled, { level, max: countedMax });
    }
  } else if (steady !== undefined) {
    note(messages.sample, { count: steady.count, spread: printShare(spreadOf(steady, 0.5, 1)) });
    if (model.hasCounts) note(messages.byCounts);
    if (steady.stuckShare > 0) note(messages.stuck, { share: printShare(steady.stuckShare) });
    if (model.engine.disks === 'equal') note(messages.equalDisks);
    if (model.engine.disks === 'assumed') note(messages.fill, { fill: printShare(assumedFill.mid) });
  } else {
    note(messages.settled);
    const isKnown = ({ spreads, tree, placed }: RulePart) => spreads.areLoadsKnown(tree.root.shape, placed);
    if (!parts.every(({ spreads, tree, placed }) => spreads.isEven(tree.root.shape, placed))) {
      note(messages.uneven);
    }
    if (!parts.every(isKnown)) note(messages.loadsUnknown);
  }
  if (copysets === undefined && !parts.every(({ tree }) => tree.exact)) note(messages.inexact);
  if (down.size > 0) {
    const names = [...down].flatMap((index) => where.stores[index]?.name ?? []);
    note(messages.down, { stores: listed(names) });
  }
  const placed = Math.min(model.placed, steady?.fewest ?? model.placed);
  const { replicas } = model;
  if (placed < replicas && !model.labelsUnknown) note(messages.placed, { placed, replicas });
  return lines;
}
