/** Builds what `simulate` says about cut links and partitions: who is still served, and why nothing fails over. */

import { roleName } from '../../../base/facts/roles';
import { type Message, message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { linkName } from '../../../model/network/links';
import { isCutAffecting, type Reach, reachStatus } from '../../../model/network/reach';
import type { CutResult } from '../../../model/results/network/cut-result';
import { stopsService } from '../../../model/results/service';
import { type Assumption, type Check, type Trouble, trouble } from '../../../model/results/verdict';
import { siteAssumption } from '../../conditions/assumptions';
import { ifBySubnet } from '../../conditions/likely';
import { busyDetourOf } from '../../cuts/forwarding';
import { alsoFailing, returnsBut, siteReachesOf, withoutTiflash } from '../../cuts/site-reach';
import { perhapsFailed } from '../../survive/unknown-location';
import { tiflashDuring } from '../after-simulation';
import type { Ending } from '../ending';
import { cutRepairOf } from './long-cut';
import { cutTitle } from './title';

const messages = {
  noFailover: tr(
    'TiDB cannot reach some leaders. They do not fail over, because every node is up and every Region keeps a majority.',
  ),
  forwarded: tr('TiDB forwards its requests through followers, because enable-forwarding is on.'),
  noProxy: tr(
    'To get around the cut, TiDB forwards a request through a replica at a third site, but some Regions have none there.',
  ),
  unaffected: tr('The application’s TiDB still reaches every leader.'),
  applicationCutOff: tr(
    'The application is in {site}, which is cut off from the majority. Its nodes keep running.',
  ),
  balancer: tr(
    'Your load balancer must stop using {servers}. Only the clients that use the other TiDB are served.',
  ),
  fail: { ...tr('Queries from {sites} fail until you act'), short: tr('Queries fail until you act') },
  someFail: {
    ...tr('Some queries from {sites} fail until you act'),
    short: tr('Some queries fail until you act'),
  },
  probablyReturns: tr('Service probably returns by itself'),
  unnamed: tr('Some queries fail until you act'),
  unlocated: {
    ...tr('The effect is unknown, because the location of {roles} is unknown'),
    short: tr('Cannot tell: locations are unknown'),
  },
  probablyFail: {
    ...tr('Queries from {sites} probably fail until you act'),
    short: tr('Queries probably fail'),
  },
};

/**
 * Returns the last state in which something is cut, or undefined if nothing ever is. With `trustsGuess`, a site that is
 * guessed counts as known.
 */
export function cutResultOf(ending: Ending, trustsGuess = false): Unrendered<CutResult> | undefined {
  const { stage, failures, script } = ending;
  const { periods, faults } = stage;
  const last = periods.findLast(({ reach }) => reach);
  if (last?.reach === undefined) return undefined;
  const { reach, noQuorum, tMs } = last;
  const judged = trustsGuess && reach.isAllGuessed ? { ...reach, uncertainRoles: [] } : reach;
  const status = isCutAffecting(reach) ? reachStatus(judged) : 'ok';
  const lasting = faults.all.filter(
    ({ fromMs, nodes, endedMs }) => fromMs <= tMs && (nodes.size > 0 || Math.max(...endedMs.values()) > tMs),
  );
  const { sites: reached, ...pdLeader } = siteReachesOf(reach, noQuorum, status === 'unknown');
  const sites = tiflashDuring(script.start, last) === 'fails' ? withoutTiflash(reached) : reached;
  const isInDoubt = last.service.pd === 'unknown' || perhapsFailed(last.domains, 'tidb').length > 0;
  const reaches = new Set(periods.flatMap((period) => period.reach ?? []));
  const [busyDetour] = [...reaches].flatMap((one) => busyDetourOf(script.start, one) ?? []);
  const repair = cutRepairOf(ending);
  return {
    title: cutTitle(failures, script.described.nodes),
    links: [...new Set(lasting.flatMap(({ failure }) => failure.links?.map(linkName) ?? []))],
    domains: last.domains.map(({ path }) => path),
    cutOff: [...reach.situation.cutOff],
    fromMs: Math.max(0, ...lasting.map(({ fromMs }) => fromMs)),
    status,
    failing: alsoFailing(reach.failing, noQuorum),
    sites: isInDoubt ? withoutOkMarks(sites) : sites,
    ...pdLeader,
    sentence: paragraph(explanationOf(reach, noQuorum, stage.reaches.forwardedShare(reach) > 0)),
    ...(busyDetour && { busyDetour }),
    ...(repair && { repair }),
  };
}

/** A site gets no ✓ if the nodes that it needs may be on the other side of a partition. */
export function withoutOkMarks(sites: Unrendered<CutResult>['sites']): Unrendered<CutResult>['sites'] {
  return sites.map((site) => (site.status === 'ok' ? { ...site, status: 'unknown' } : site));
}

function explanationOf(reach: Reach, offline: number, isForwarded: boolean): Message[] {
  const { network, situation, origins, seats, failing } = reach;
  if (reach.isApplicationCutOff)
    return [message(messages.applicationCutOff, { site: network.facts.plan?.workload.zone?.value ?? '' })];
  if (offline > 0 || seats.length === 0) return [];
  const left = origins
    .filter(({ isCutOff, isUsed }) => isCutOff && !isUsed)
    .flatMap(({ servers }) => servers);
  // An application with a stated site does not use the servers that are cut off.
  const balancer =
    left.length > 0 && network.application.standing !== 'stated' && failing.high < 1
      ? [message(messages.balancer, { servers: abbreviatedList([...new Set(left)]) })]
      : [];
  if (situation.cuts.length === 0) return balancer;
  const reason =
    failing.high === 0
      ? [message(isForwarded ? messages.forwarded : messages.unaffected)]
      : situation.silent.size === 0
        ? [message(messages.noFailover)]
        : [];
  const lacksProxy = origins.some(
    (origin) =>
      origin.isUsed && origin.forwards && seats.some((seat) => reach.lossOf(origin, seat).leaders > 0),
  );
  return [...reason, ...(lacksProxy ? [message(messages.noProxy)] : []), ...balancer];
}

/**
 * Returns why the condition `requests` does not hold while a cut lasts to the end. `okHeadline` says how the requests
 * return if they do.
 */
export function cutTrouble(
  reach: Reach | undefined,
  cut: Pick<Unrendered<CutResult>, 'status' | 'sites'> | undefined,
  okHeadline = message(messages.unaffected),
): Trouble | undefined {
  if (reach === undefined || cut === undefined || cut.status === 'ok') return undefined;
  const zone = reach.isApplicationCutOff ? reach.network.facts.plan?.workload.zone?.value : undefined;
  const used = reach.origins.filter((origin) => origin.isUsed && reach.failingAt([origin]).high > 0);
  const names =
    zone === undefined ? [...new Set(used.map(({ site }) => site.name))].filter(Boolean).sort() : [zone];
  const args = { sites: abbreviatedList(names) };
  if (cut.status === 'failed') {
    const isWhole =
      zone !== undefined || cut.sites.some(({ isUsed, status }) => isUsed && status === 'failed');
    return trouble(
      'failed',
      message(names.length === 0 ? messages.unnamed : isWhole ? messages.fail : messages.someFail, args),
    );
  }
  const {
    isAllGuessed,
    network: { facts, sites },
  } = reach;
  if (reach.failing.high > 0 && names.length > 0 && (isAllGuessed || reach.failing.low > 0))
    return trouble('unknown', message(messages.probablyFail, args));
  return isAllGuessed && reach.failing.high === 0 && sites.all.length > 1
    ? trouble(
        'unknown',
        ...(facts.hasUnnamedZones ? [] : [ifBySubnet(okHeadline)]),
        message(messages.probablyReturns),
      )
    : trouble('unknown', message(messages.unlocated, { roles: listOf(reach.uncertainRoles.map(roleName)) }));
}

/** Returns the condition `links`, if the detour of forwarded requests makes a link busy. */
export function detourChecks(cut: Unrendered<CutResult> | undefined): Check[] {
  const why = cut?.busyDetour?.why;
  return why ? [{ what: 'links', trouble: trouble('warning', message(returnsBut, { why })) }] : [];
}

/** Returns true if requests keep failing only because of a cut, and only if some locations are as they are guessed. */
export function failsOnlyByGuess(
  { lastPeriod }: Ending,
  cut: Pick<CutResult, 'status'> | undefined,
): boolean {
  const { behindCut, service, refused, unsynced } = lastPeriod;
  return (
    cut?.status === 'unknown' && behindCut !== undefined && !stopsService(service) && refused + unsynced === 0
  );
}

/** Returns what the answer on a cut assumes about the nodes whose site no file gives. */
export function siteAssumptions({ script, lastPeriod }: Ending): Assumption[] {
  const roles = lastPeriod.reach?.uncertainRoles ?? [];
  return roles.length === 0 ? [] : [siteAssumption(script.start, roles)];
}
