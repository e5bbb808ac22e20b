/** The edit `leaders zone=Z`: placement rules keep TiKV's leaders in Z, and PD's priorities follow them. */

import { refusedWithNearest } from '../../base/findings/suggestion';
import { type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { stringText } from '../../base/text/edit/render';
import type { PdRule } from '../../engines/placement/model/rule';
import type { StoreLabel } from '../../engines/placement/model/store';
import { endNames } from '../../model/network/link-names';
import { isNamed } from '../../model/network/sites';
import { partName } from '../../model/results/names';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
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
import { changed, type EditStep, inTurn, withNotes } from './steps';

const messages = {
  noStores: tr('{place} has no TiKV, so it cannot have the leaders.'),
  allStores: tr('All TiKV are in {place}, so the leaders are there already.'),
  far: tr('{place} is in the far city, whose one replica cannot commit a write without the other city.'),
  sameName: tr(
    'Another location is also called {place}, and would get leaders too. Rename one of them first.',
  ),
  noPd: tr('{place} has no PD, so each transaction still gets its timestamp from a PD elsewhere.'),
  follows: tr(
    'The application is assumed to use only the TiDB in {place} after the change, so the other TiDB serve none of its QPS. If it runs elsewhere, set workload.zone.',
  ),
  application: tr(
    'If the application runs in {place}, also set workload.zone. The latency then assumes local leaders.',
  ),
};

export function leaders(proposal: Proposal, placeText: string): Result<Proposal> {
  const read = readLeaderPlaces(proposal, placeText);
  if (!read.ok) return read;
  const { places, notes } = read.result;
  const following = followingLeaders(proposal, places.leader);
  return inTurn(placingLeaders(places), withoutPdLeader, following)(withNotes(proposal, ...notes));
}

/** Returns the rules that the edit would write, or undefined if it refuses the place. It edits no file. */
export function rulesOfLeadersEdit(proposal: Proposal, placeText: string): readonly PdRule[] | undefined {
  const read = readLeaderPlaces(proposal, placeText);
  return read.ok ? leaderRulesOf(ruledClusterOf(proposal), read.result.places) : undefined;
}

function readLeaderPlaces(
  proposal: Proposal,
  placeText: string,
): Result<{ places: LeaderPlaces & { leader: StoreLabel }; notes: readonly Message[] }> {
  const described = descriptionOf(proposal);
  const place = readPlace(described, placeText);
  if (!place.ok) return place;
  if (hasOwnRules(proposal)) return contradictsRules;
  const residents = nodesIn(described, place.result);
  const stores = storesOf({ nodes: residents });
  const [store] = stores;
  const args = { place: finestLabelOf(place.result, described.levels).value };
  if (store === undefined)
    return refusedWithNearest(
      message(messages.noStores, args),
      args.place,
      endNames(described.network.sites.all),
    );
  if (stores.length === storesOf(described).length) return refused(messages.allStores, args);
  const { far } = leaderPlacesOf(proposal);
  if (far && isIn(locationOf(store, [far.key]), { [far.key]: far.value })) return refused(messages.far, args);
  const location = locationOf(store, Object.keys(place.result));
  // The rule has one label. If another region has a zone of the same name, the label of the region may do instead.
  const isExact = ([key, value]: readonly [string, string]) =>
    storesOf({ nodes: nodesIn(described, { [key]: value }) }).length === stores.length;
  const exact = Object.entries(location).filter(isExact);
  if (exact.length === 0) return refused(messages.sameName, args);
  const leader = finestLabelOf(Object.fromEntries(exact), described.levels);
  const notes = residents.some(({ role }) => role === 'pd') ? [] : [editNote('problem', messages.noPd, args)];
  return { ok: true, result: { places: { leader, far }, notes } };
}

/**
 * Returns the step that places the application. Without `workload.zone`, the waits are those of the TiDB beside the
 * leaders. The load follows only that key, so the step writes it if there are queries to carry.
 */
function followingLeaders(before: Proposal, { key, value: place }: StoreLabel): EditStep {
  const named = { place: partName(`${key}=${place}`, { withLevel: true }) };
  const zone = before.plan?.workload.zone?.value;
  const isFromEarlierEdit =
    before.today.plan?.workload.zone === undefined && zone === leaderPlacesOf(before).leader?.value;
  return (proposal) => {
    if (zone !== undefined && !isFromEarlierEdit) return changed(proposal, {});
    const { network, demand } = descriptionOf(proposal);
    const near = network.servers.filter(({ site }) => isNamed(site, place));
    const moves = near.length > 0 && near.length < network.servers.length;
    return changed(proposal, {
      entries:
        moves && demand.subject.workload.knowsQueries
          ? [{ path: ['workload', 'zone'], yaml: stringText(place) }]
          : [],
      notes: [editNote('assumption', moves ? messages.follows : messages.application, named)],
    });
  };
}

/** Removes the comment that names PD's leader, because the new priorities elect another. */
const withoutPdLeader: EditStep = (proposal) => {
  const file = proposal.workspace.files.find(({ path }) => path === proposal.cluster.path)?.parsed;
  const hasComment = file?.directives.some(({ name }) => name === 'pd-leader');
  return changed(
    proposal,
    file && hasComment ? { edits: [directiveEdit(file, 'pd-leader', undefined)] } : {},
  );
};
