/**
 * Names the price of a repair that does not fit into its zone. PD finishes it in other zones, and moves nothing off the
 * full disks until their zone gets another store, because no move may lower the isolation (`rule-fit-filter` of tikv/pd).
 */

import { type Message, message, tr } from '../../base/messages/message';
import type { FailureDomain } from '../../model/description/failures/levels';
import { levelName, partName } from '../../model/results/names';
import type { Outlook } from '../../model/sizing/work';
import { nodesLost } from './damage';
import type { SurvivalModel } from './model';
import { overflowAfter } from './repair-problem';

const messages = {
  two: tr(
    'If {lost} stays down, PD also rebuilds outside {place}: some Regions get two replicas in one {level}, and the full disks go on filling. Replace it in {place}, not in another {level}.',
  ),
  more: tr(
    'If {lost} stays down, PD also rebuilds outside {place}: some Regions get more replicas in one {level}, and the full disks go on filling. Replace it in {place}, not in another {level}.',
  ),
  elsewhere: tr(
    'If {lost} stays down, the repair fills the disks in {place}, and PD rebuilds the rest elsewhere: some Regions get more replicas in one {level}, and the full disks go on filling.',
  ),
  store: tr('a store'),
  own: tr('its own {level}'),
};

/** Returns the price for the first of these losses that has one. Each loss lists the domains that fail together. */
export function repairPriceOf(
  model: SurvivalModel,
  losses: readonly (readonly FailureDomain[])[],
  outlook?: Outlook,
): Message | undefined {
  for (const failed of losses) {
    const { lost } = nodesLost(model, failed);
    const overflow = overflowAfter(model, lost, outlook);
    if (overflow === undefined) continue;
    const [only, other] = failed;
    const level = levelName(overflow.level);
    const place = other || model.cluster.hasUnnamedZones ? undefined : overflow.name;
    // A replacement belongs where the store was lost, which need not be where the disks fill.
    const lostPlaces = [...lost].flatMap(({ labels }) => labels.filter(({ key }) => key === overflow.level));
    const isElsewhere =
      place !== undefined &&
      lostPlaces.length > 0 &&
      lostPlaces.every(({ value }) => value.toLowerCase() !== place.toLowerCase());
    return message(isElsewhere ? messages.elsewhere : model.replicas <= 3 ? messages.two : messages.more, {
      lost: only && !other ? partName(only.path) : message(messages.store),
      place: place ?? message(messages.own, { level }),
      level,
    });
  }
  return undefined;
}
