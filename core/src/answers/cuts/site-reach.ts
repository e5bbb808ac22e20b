/** Words what the TiDB servers of each site reach while the network is cut. */

import { groupBy } from '../../base/collections/maps';
import { localized, message, render, type Template, tr } from '../../base/messages/message';
import { asClause } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import type { PdSeat } from '../../model/network/leaders-after-cut';
import type { Reach, RequestOrigin } from '../../model/network/reach';
import { byName } from '../../model/network/sites';
import type { PdLeaderChoice, SiteReach } from '../../model/results/network/cut-result';
import { shareName } from '../conditions/share-name';

const messages = {
  serves: tr('serves all queries'),
  servesTikv: tr('serves all queries on TiKV'),
  cutOff: tr('is cut off from the majority'),
  noPd: tr('cannot reach PD’s leader'),
  noLeader: tr('cannot reach any leader'),
  leaders: tr('cannot reach {share} of the leaders'),
  schema: tr('may not reach the Region that holds the schema'),
  writesMayFail: tr('all writes may fail'),
  commits: tr('cannot commit to {share} of the Regions'),
  noPdMajority: tr('gets no timestamps, because PD has no majority'),
  offline: tr('cannot read {share} of the data'),
  orMore: tr('{share} or more fail'),
  allFail: tr('all queries fail'),
};

/** The headline of a cut with a drawback. */
export const returnsBut = {
  ...tr('Service returns, but {why}'),
  short: tr('Cut link: with a drawback'),
};

/** Source: TiDB documentation, error-codes. The recorded partitions gave the same errors. */
const errors = {
  pd: '9001 (PD server timeout)',
  region: '9005 (Region is unavailable)',
  schema: '8027 (Information schema is out of date)',
};

/** Returns the share of requests that fail for one of two independent causes. */
export function alsoFailing({ low, mid, high }: Interval, share: number): Interval {
  const both = (own: number) => own + share * (1 - own);
  return { low: both(low), mid: both(mid), high: both(high) };
}

/** Returns the seat of PD's leader that is worst for the application, and then for all servers. Undefined without a majority. */
function worstSeat({ leading, origins, failingAt }: Reach): PdSeat | undefined {
  const used = origins.filter(({ isUsed }) => isUsed);
  return [
    ...new Map(
      leading.toSorted((a, b) => byName(a.place.name, b.place.name)).map((seat) => [seat.place, seat]),
    ).values(),
  ]
    .map((seat) => ({ seat, own: failingAt(used, [seat]).mid, all: failingAt(origins, [seat]).mid }))
    .sort((a, b) => b.own - a.own || b.all - a.all)[0]?.seat;
}

/**
 * Returns each site with a TiDB that runs, and the place of PD's leader if that matters. `offline` is the share of the
 * Regions without a majority. With `isGuessed`, no site gets a ✓ or a cross.
 */
export function siteReachesOf(
  reach: Reach,
  offline: number,
  isGuessed: boolean,
): { readonly sites: Unrendered<SiteReach>[]; readonly pdLeader?: PdLeaderChoice } {
  const seat = worstSeat(reach);
  const sites = [...groupBy(reach.origins, ({ site }) => site)]
    .sort(([a], [b]) => byName(a.name, b.name))
    .flatMap(([{ name }, origins]) =>
      origins
        .map((origin) => ({
          site: name,
          servers: origin.servers,
          isUsed: origin.isUsed,
          ...lossWords(reach, origin, seat, offline),
          ...(isGuessed && { status: 'unknown' as const }),
        }))
        .sort((a, b) => b.failing.mid - a.failing.mid)
        .slice(0, 1),
    );
  const pdLeader = seat && pdLeaderChoice(reach, seat);
  return { sites, ...(pdLeader && { pdLeader }) };
}

/** Limits what the sites without a loss promise to TiKV, for a time in which TiFlash's queries fail. */
export function withoutTiflash(sites: readonly Unrendered<SiteReach>[]): Unrendered<SiteReach>[] {
  const serves = message(messages.servesTikv);
  return sites.map((site) => (site.lacks === 'nothing' ? { ...site, effect: serves, cause: serves } : site));
}

function pdLeaderChoice(
  { seats, leading, origins, places, lossOf }: Reach,
  shown: PdSeat,
): PdLeaderChoice | undefined {
  const lossesWith = (seat: PdSeat) => JSON.stringify(origins.map((origin) => lossOf(origin, seat)));
  if (seats.every((seat) => lossesWith(seat) === lossesWith(shown))) return undefined;
  const located = [...groupBy(seats, ({ id }) => id).values()].flatMap(([seat, other]) =>
    other ? [] : seat,
  );
  return {
    site: places.siteOf(shown.place).name,
    standing: leading.every(({ place }) => place === shown.place) ? 'known' : 'worst',
    choices: [...new Set(located.map(({ place }) => places.siteOf(place).name))].filter(Boolean).sort(byName),
  };
}

type LossWords = Omit<Unrendered<SiteReach>, 'site' | 'servers' | 'isUsed'>;

function lossWords(
  reach: Reach,
  origin: RequestOrigin,
  seat: PdSeat | undefined,
  offline: number,
): LossWords {
  const failing = alsoFailing(reach.failingAt([origin], seat ? [seat] : []), offline);
  const whole = (lacks: SiteReach['lacks'], cause: LossWords['cause'], error: string): LossWords => ({
    lacks,
    status: 'failed',
    failing,
    effect: cause,
    cause,
    errors: [error],
  });
  if (origin.isCutOff) return whole('everything', message(messages.cutOff), errors.pd);
  if (seat === undefined)
    return {
      ...whole('majority', message(messages.noPdMajority), errors.pd),
      effect: message(messages.allFail),
    };
  const { lacksPd, leaders, mayLackSchema, commits } = reach.lossOf(origin, seat);
  if (lacksPd) return whole('pd', message(messages.noPd), errors.pd);
  if (leaders === 1) return whole('leaders', message(messages.noLeader), errors.region);
  const part = (lacks: SiteReach['lacks'], cause: Template, share: number, ...more: string[]): LossWords => ({
    lacks,
    status: failing.low === 1 ? 'failed' : 'warning',
    failing,
    // Leaders drift, so the share is only a lower limit.
    effect:
      failing.low === 1
        ? message(messages.allFail)
        : message(messages.orMore, {
            share: localized((language) => asClause(render(shareName(failing.low), language))),
          }),
    cause: message(cause, { share: printShare(share, 'rough') }),
    errors: [errors.region, ...more],
  });
  if (leaders > 0)
    return part('leaders', messages.leaders, leaders, ...(mayLackSchema ? [errors.schema] : []));
  if (offline > 0) return part('majority', messages.offline, offline);
  if (commits > 0) return part('commits', messages.commits, commits);
  if (mayLackSchema && failing.high > 0) {
    const [effect, cause] = [message(messages.writesMayFail), message(messages.schema)];
    return { lacks: 'leaders', status: 'warning', failing, effect, cause, errors: [errors.schema] };
  }
  const serves = message(messages.serves);
  return { lacks: 'nothing', status: 'ok', failing, effect: serves, cause: serves, errors: [] };
}
