/**
 * Spreads the replicas evenly over the stores that may hold them. An order counts the Regions so, because a larger disk
 * draws more replicas to its store, and would otherwise call for more nodes.
 */

import { remembered, rememberedPair } from '../../../base/collections/remembered';
import type { CopyRule } from '../../mean-shares/copy-rule';
import { spreadCopies } from '../../mean-shares/spread';
import { type ServingGroups, type Share, storesIn, totalCopiesOf } from '../shares';
import type { Load } from '../usage';

/** Returns the situation with the replicas as far apart as PD puts them while all disks have room. */
export const evenInPlace = remembered((situation: ServingGroups) =>
  withCopies(situation, ({ whenEmpty }) => whenEmpty),
);

/** Returns the situation after a repair that uses every store which the rules and `isolation-level` allow. */
export const evenAnywhere = rememberedPair((rules: readonly CopyRule[], situation: ServingGroups) => {
  const stores = storesIn(situation.map(({ group }) => group));
  const tikv = stores.filter(({ process: store }) => store.component === 'tikv');
  if (new Set(tikv.map(({ process: store }) => store.diskWeight)).size <= 1)
    return withCopies(situation, ({ room }) => room);
  const spread = spreadCopies(stores, rules, { byDisk: false, isCrowded: true, separatesMachines: false });
  return withCopies(situation, ({ index }, group) =>
    totalCopiesOf(
      spread[stores.findIndex(({ group: own, process: store }) => own === group && store.index === index)],
    ),
  );
});

/**
 * Returns false if no even spread of the situation exceeds the limit of Regions, so that a search need not work one out.
 * A store holds at most one replica of each Region. Under a single rule, a repair that may use more stores also leaves
 * the fullest with no more than one in place does.
 */
export function mayHaveTooManyRegions(
  rules: readonly CopyRule[],
  situation: ServingGroups,
  { work, amount }: Load,
): boolean {
  const mostCopies = (work.copies * (work.typicalCapacity ?? 0)) / amount;
  if (mostCopies >= 1) return false;
  return (
    rules.filter(({ component }) => component === 'tikv').length > 1 ||
    situation.some(({ shares }) =>
      shares.some(({ whenEmpty, room }) => Math.max(whenEmpty, room) > mostCopies),
    )
  );
}

function withCopies(
  situation: ServingGroups,
  copiesOf: (share: Share, group: ServingGroups[number]['group']) => number,
): ServingGroups {
  return situation.map(({ group, shares }) => ({
    group,
    shares: shares.map((share) => {
      const copies = copiesOf(share, group);
      return { ...share, whenEmpty: copies, whenFull: copies, room: copies };
    }),
  }));
}
