/** The edit `leaders zone=Z`: placement rules keep TiKV's leaders in Z, and PD's priorities follow them. */

import { message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Proposal } from '../../workspace/proposal/proposal';
import { contradictsRules, hasOwnRules, leaderPlacesOf, placingLeaders } from './leader-rules';
import { finestLabelOf, isIn, locationOf, nodesIn, readPlace, storesOf } from './locations';
import { described, withNotes } from './steps';

const messages = {
  noStores: tr('{place} has no TiKV, so it cannot have the leaders.'),
  allStores: tr('All TiKV are in {place}, so the leaders are there already.'),
  far: tr('{place} is in the far city, whose one replica cannot commit a write without the other city.'),
  noPd: tr('{place} has no PD, so the timestamps still come from elsewhere.'),
  application: tr(
    'If the application runs in {place}, also set workload.zone. The latency then assumes local leaders.',
  ),
};

export function leaders(proposal: Proposal, placeText: string): Result<Proposal> {
  const cluster = described(proposal);
  const place = readPlace(cluster, placeText);
  if (!place.ok) return place;
  if (hasOwnRules(proposal)) return contradictsRules;
  const residents = nodesIn(cluster, place.result);
  const stores = storesOf({ nodes: residents });
  const [store] = stores;
  const args = { place: finestLabelOf(place.result, cluster.levels).value };
  if (store === undefined) return refused(messages.noStores, args);
  if (stores.length === storesOf(cluster).length) return refused(messages.allStores, args);
  const { far } = leaderPlacesOf(proposal);
  if (far && isIn(locationOf(store, [far.key]), { [far.key]: far.value })) return refused(messages.far, args);
  const leader = finestLabelOf(locationOf(store, Object.keys(place.result)), cluster.levels);
  const notes = [
    ...(residents.some(({ role }) => role === 'pd') ? [] : [message(messages.noPd, args)]),
    ...(proposal.plan?.workload.zone === undefined ? [message(messages.application, args)] : []),
  ];
  return placingLeaders({ leader, far })(withNotes(proposal, ...notes));
}
