/** Follows one request over the sites, hop by hop, for *Follow one write*. */

import { hopTitle, kindTitle } from '../../answers/network/names';
import { groupBy } from '../../base/collections/maps';
import { type Language, type Message, message, render, tr } from '../../base/messages/message';
import { joined, listOf } from '../../base/messages/punctuation';
import { networkAssumptionsOf } from '../../model/network/assumptions';
import { hopsOf, type Leg, requestKinds } from '../../model/network/hops';
import { type Network, withRegionsLedFrom } from '../../model/network/network';
import { type Route, routesOf, type Trip } from '../../model/network/routes';
import { byName, type Site } from '../../model/network/sites';
import { isServing, partiesFrom, waitOf } from '../../model/network/waits';

const trips: Readonly<Record<Trip['peer'], Message['template']>> = {
  pd: tr('{from} → PD’s leader in {to}'),
  leader: tr('{from} → its leader in {to}'),
  follower: tr('{from} → a replica in {to}'),
  'read-index': tr('that replica → its leader in {to}'),
};

const alone = tr('The leader commits alone');

/** What the user can choose: the kind of request, the site of its TiDB, and the site of its row's leader. */
export type FollowedChoice = 'kind' | 'origin' | 'leader';

export interface FollowedRequest {
  readonly choices: Readonly<
    Record<
      FollowedChoice,
      { readonly chosen: string; readonly options: readonly (readonly [value: string, label: string])[] }
    >
  >;
  readonly assumptions: readonly string[];
  /** The mean wait, which the hops add up to. */
  readonly ms: number;
  readonly hops: readonly {
    readonly title: string;
    readonly way: string;
    readonly leg: Leg;
    readonly ms: number;
  }[];
}

/**
 * Returns the request, or undefined with one site or without service. A choice that the cluster does not offer falls back
 * to a write from the application's site, to the slowest leader.
 */
export function followedRequestOf(
  network: Network,
  wanted: Readonly<Partial<Record<FollowedChoice, string>>>,
  language: Language,
): FollowedRequest | undefined {
  if (network.sites.all.length === 1 || !isServing(network)) return undefined;
  const { servers, leaders, application, facts } = network;
  const kind = requestKinds.find((one) => one === wanted.kind) ?? 'write';
  const origin = (servers.find(({ site }) => site.name === wanted.origin) ?? application.places[0])?.site;
  if (origin === undefined) return undefined;
  const named = leaders.filter(({ site }) => site.name === wanted.leader);
  const [followed] = (named.length > 0 ? named : leaders)
    .map(({ site }) => {
      const led = withRegionsLedFrom(network, site);
      return { site, led, wait: waitOf(led, origin, kind) };
    })
    .sort((a, b) => Math.round(1e6 * (b.wait.ms.mid - a.wait.ms.mid)));
  if (followed === undefined) return undefined;
  const { led, wait } = followed;
  const choiceAmong = (places: Network['servers'], chosen: Site) => ({
    chosen: chosen.name,
    options: places.map(({ site: { name } }) => [name, name] as const),
  });
  return {
    choices: {
      kind: {
        chosen: kind,
        options: requestKinds.map((one) => [one, render(kindTitle(one), language)] as const),
      },
      origin: choiceAmong(servers, origin),
      leader: choiceAmong(leaders, followed.site),
    },
    // A click on a link states its round trip, so the short forms name no key.
    assumptions: networkAssumptionsOf(network).map((one) =>
      render({ ...one, template: one.template.short ?? one.template }, language),
    ),
    ms: wait.ms.mid,
    hops: hopsOf(kind, facts.version).map(({ what, leg }, index) => ({
      title: render(hopTitle(what), language),
      way: render(
        wayOf(partiesFrom(led, origin).flatMap((parties) => routesOf(led, leg, parties))),
        language,
      ),
      leg,
      ms: wait.hops[index]?.ms ?? 0,
    })),
  };
}

/** Names the trips of a hop's routes. The trips to one kind of peer become one, with all sites at which it may be. */
function wayOf(routes: readonly Route[]): Message {
  const ways = [...groupBy(routes.flat(), ({ peer }) => peer)].map(([peer, alike]) => {
    const names = [...new Set(alike.map(({ to }) => to.name))].sort(byName);
    return message(trips[peer], { from: alike[0].from.name, to: listOf(names, 'or') });
  });
  return ways.length > 0 ? joined(ways, 'semicolon') : message(alone);
}
