/** The edit `leaders zone=Z`: placement rules keep TiKV's leaders in Z, and PD's priorities follow them. */

import { type Message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Rule } from '../../engines/placement/model/rule';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { directiveEdit } from '../copy/directives';
import { leaderRulesOf } from '../new/leader-files';
import type { LeaderPlaces } from '../new/leader-placement';
import {
  contradictsRules,
  hasOwnRules,
  leaderPlacesOf,
  placingLeaders,
  ruledClusterOf,
} from './leader-rules';
import { finestLabelOf, isIn, locationOf, nodesIn, readPlace, storesOf } from './locations';
import { changed, described, inTurn, type Step, withNotes } from './steps';

const messages = {
  noStores: tr('{place} has no TiKV, so it cannot have the leaders.'),
  allStores: tr('All TiKV are in {place}, so the leaders are there already.'),
  far: tr('{place} is in the far city, whose one replica cannot commit a write without the other city.'),
  sameName: tr(
    'Another location is also called {place}, and would get leaders too. Rename one of them first.',
  ),
  noPd: tr('{place} has no PD, so the timestamps still come from elsewhere.'),
  application: tr(
    'If the application runs in {place}, also set workload.zone. The latency then assumes local leaders.',
  ),
};

export function leaders(proposal: Proposal, placeText: string): Result<Proposal> {
  const read = readLeaderPlaces(proposal, placeText);
  if (!read.ok) return read;
  const { places, notes } = read.result;
  return inTurn(placingLeaders(places), withoutPdLeader)(withNotes(proposal, ...notes));
}

/** Returns the rules that the edit would write, or undefined if it refuses the place. It edits no file. */
export function rulesOfLeadersEdit(proposal: Proposal, placeText: string): readonly Rule[] | undefined {
  const read = readLeaderPlaces(proposal, placeText);
  return read.ok ? leaderRulesOf(ruledClusterOf(proposal), read.result.places) : undefined;
}

function readLeaderPlaces(
  proposal: Proposal,
  placeText: string,
): Result<{ places: LeaderPlaces; notes: readonly Message[] }> {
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
  const location = locationOf(store, Object.keys(place.result));
  // The rule has one label. If another region has a zone of the same name, the label of the region may do instead.
  const isExact = ([key, value]: readonly [string, string]) =>
    storesOf({ nodes: nodesIn(cluster, { [key]: value }) }).length === stores.length;
  const exact = Object.entries(location).filter(isExact);
  if (exact.length === 0) return refused(messages.sameName, args);
  const leader = finestLabelOf(Object.fromEntries(exact), cluster.levels);
  const notes = [
    ...(residents.some(({ role }) => role === 'pd') ? [] : [editNote('problem', messages.noPd, args)]),
    ...(proposal.plan?.workload.zone === undefined
      ? [editNote('assumption', messages.application, args)]
      : []),
  ];
  return { ok: true, result: { places: { leader, far }, notes } };
}

/** Removes the comment that names PD's leader, because the new priorities elect another. */
const withoutPdLeader: Step = (proposal) => {
  const file = proposal.workspace.files.find(({ path }) => path === proposal.cluster.path)?.parsed;
  const isNamed = file?.directives.some(({ name }) => name === 'pd-leader');
  return changed(proposal, file && isNamed ? { edits: [directiveEdit(file, 'pd-leader', undefined)] } : {});
};
