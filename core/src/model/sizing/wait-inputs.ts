/** Gives the formulas of the p99 their waits on the network: the hops of the slowest requests, from `model/network`. */

import { lazyFields } from '../../base/collections/lazy-fields';
import { once, remembered } from '../../base/collections/remembered';
import { composed, type Language, translate } from '../../base/messages/message';
import { printFigure } from '../../engines/formula/derivation';
import type { GivenValue } from '../../engines/formula/sheet';
import { type TakenHop, tailHopsOf, takenMs } from '../network/extreme-waits';
import type { Leg } from '../network/hops';
import { type Network, withAllUp } from '../network/network';
import { isServing } from '../network/waits';
import { sources } from './assumptions';

/**
 * Returns the inputs in ms. Each is computed when it is read, because most sheets never ask for a latency. A cluster that
 * serves nothing today gets the waits that it has once its nodes are back.
 */
export const waitInputs = remembered((today: Network): [string, GivenValue][] => {
  const network = once(() => (isServing(today) ? today : withAllUp(today)));
  const ofWrite = once(() => tailHopsOf(network(), 'write'));
  const firstOfWrite = (leg: Leg) => () =>
    ofWrite()
      .filter((hop) => hop.leg === leg)
      .slice(0, 1);
  const withinSite = (): TakenHop[] =>
    today.sites.all
      .slice(0, 1)
      .map((site) => ({ leg: 'leader', route: [{ from: site, to: site, peer: 'leader' }], rounds: 1 }));
  const hopsByInput = {
    host_trip: withinSite,
    point_wait: () => tailHopsOf(network(), 'point'),
    range_wait: () => tailHopsOf(network(), 'read'),
    timestamp_wait: firstOfWrite('timestamp'),
    leader_trip: firstOfWrite('leader'),
    commit_trip: firstOfWrite('majority'),
  };
  return Object.entries(hopsByInput).map(([name, hopsOf]) => {
    const hops = once(hopsOf);
    const isWithinSite = name === 'host_trip';
    return [
      name,
      lazyFields<GivenValue>({
        value: () => takenMs(network(), hops()),
        source: () => composed((language) => arithmeticOf(network(), hops(), !isWithinSite, language)),
        // The hops of a request mostly take the same links, so their errors do not cancel.
        drawnAs: () => 'round_trips',
      }),
    ];
  });
});

/** Returns the terms of a wait and their source, as in `2 × 30 ms (east–west) + 1 ms (east–north): plan file`. */
function arithmeticOf(
  { links }: Network,
  hops: readonly TakenHop[],
  namesSites: boolean,
  language: Language,
) {
  const trips = hops.flatMap(({ route, rounds }) =>
    route.map(({ from, to }) => ({ from, to, rounds, ...links.distance(from, to) })),
  );
  const terms = trips.map(({ from, to, rounds, roundTripMs }) => {
    const ends = namesSites ? [...new Set([from.name, to.name])].join('–') : '';
    if (trips.length === 1 && rounds === 1) return ends;
    const time = `${rounds > 1 ? `${rounds} × ` : ''}${printFigure(roundTripMs.mid, 'ms')}`;
    return ends === '' ? time : `${time} (${ends})`;
  });
  const origins = new Set(trips.map(({ isAssumed }) => (isAssumed ? sources.assumption : sources.plan)));
  const origin = [...origins].map((one) => translate(one, language)).join(', ');
  return [terms.join(' + '), origin || translate(sources.topology, language)].filter(Boolean).join(': ');
}
