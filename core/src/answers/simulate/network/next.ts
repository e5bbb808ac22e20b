/** Builds the next steps for a cut in the network. The judge of who reaches whom has tried each of them. */

import { forwardingEdit, forwardingFault } from '../../../base/facts/forwarding';
import { type Message, message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { printDuration, printShare } from '../../../base/units/print';
import { whyNoPlaceForForwarding } from '../../../input/config/forwarding-place';
import type { Description } from '../../../model/description/describe';
import { serviceWithout } from '../../../model/description/failures/service';
import type { Cut } from '../../../model/network/cuts';
import type { PdSeat } from '../../../model/network/leaders-after-cut';
import type { Reach, RequestOrigin } from '../../../model/network/reach';
import { byName } from '../../../model/network/sites';
import type { NextStep } from '../../../model/results/next-step';
import { stopsService } from '../../../model/results/service';
import { forwardingTime } from '../../../simulator/simulation/client';
import { serverOverload } from '../../conditions/used-servers';
import { busyDetourOf, isCuredByForwarding, withForwarding } from '../../cuts/forwarding';
import type { Ending } from '../ending';
import { cutNames } from './title';

type Step = Unrendered<NextStep>;

const messages = {
  repair: [tr('Repair the link {links}.'), tr('Repair the links {links}.')],
  stopNothing: tr('Do not stop a TiKV or a PD until the network is repaired.'),
  send: tr('Send the application to {servers}.'),
  withPd: tr(
    'Keep PD’s leader in {site} (pd-ctl: `member leader transfer`), and send the application to {servers}.',
  ),
  move: tr('Move the application to {servers}, unless the network to {site} returns soon.'),
  restore: tr('Restore the network to {site}.'),
  overloaded: tr('Those servers would need {share} of their CPU, so send only the most important queries.'),
  perhapsOverloaded: tr('Those servers may need {share} of their CPU, so watch it.'),
  inSites: tr('the TiDB in {sites}'),
  perhapsInSites: tr('a TiDB in {sites}, if one runs there'),
  named: tr('the TiDB {servers}'),
  forwardsAfter: tr(
    'To prevent this outage, turn on TiDB’s enable-forwarding beforehand. Queries then return after about {time}, and at most {longest}.',
  ),
  forwards: tr(
    'To prevent this outage, turn on TiDB’s enable-forwarding beforehand. Queries then return by themselves.',
  ),
} as const;

/** Returns true if a cut takes the majority from PD or from some Regions, so that it returns with the link. */
export function dividesMajority({ described, lastPeriod: { reach, members, domains } }: Ending): boolean {
  if (reach === undefined || reach.situation.cuts.length === 0) return false;
  if (reach.offline > 0 && reach.network.regions.length > 0) return true;
  return reach.seats.length === 0 && serviceWithout({ ...described, nodes: members }, domains).pd !== 'lost';
}

/** Adds the steps for the cuts to those for the failed nodes. What restores the service comes first. */
export function withCutSteps(ending: Ending, forNodes: readonly Step[]): readonly Step[] {
  const { reach, service, noQuorum } = ending.lastPeriod;
  const areNodesMissed = stopsService(service) || noQuorum > 0;
  const now = reach === undefined ? [] : stepsNow(ending, reach, !areNodesMissed);
  const isUrgent = dividesMajority(ending) || (!areNodesMissed && (reach?.failing.high ?? 0) > 0);
  const fallbackIndex = forNodes.findIndex(({ isFallback }) => isFallback);
  return [
    ...(isUrgent ? now : []),
    ...forNodes.toSpliced(
      fallbackIndex < 0 ? forNodes.length : fallbackIndex,
      0,
      ...(isUrgent ? [] : now),
      ...forwardingSteps(ending),
    ),
  ];
}

/** Returns the steps while something is cut. `canServe` is false if no TiDB would serve every query, whatever it reaches. */
function stepsNow({ stage, script, described }: Ending, reach: Reach, canServe: boolean): Step[] {
  const { network, situation, failing, isApplicationCutOff } = reach;
  const steps: Step[] = [];
  if (isApplicationCutOff) {
    const site = network.facts.plan?.workload.zone?.value ?? '';
    const servers = canServe ? serversThatServe(reach, reach.seats) : undefined;
    const title = servers ? message(messages.move, { site, servers }) : message(messages.restore, { site });
    steps.push({ title, commands: [], when: 'now' });
  }
  const links = stage.faults.active.flatMap(({ failure }) =>
    failure.cut && !endsAtDeadSite(failure.cut, reach) ? cutNames(failure, script.described.nodes) : [],
  );
  if (links.length === 0) return steps;
  const detour = canServe && failing.high > 0 && !isApplicationCutOff ? detourOf(described, reach) : [];
  const repair = message(messages.repair[links.length === 1 ? 0 : 1], { links: listOf(links) });
  const fault = situation.forwarding.size > 0 ? forwardingFault(network.facts.version) : undefined;
  const unless = paragraph([message(messages.stopNothing), ...(fault ? [fault] : [])]);
  return [
    ...steps,
    { title: paragraph([...detour, repair]), commands: [], unless, when: 'now', isVital: true },
  ];
}

/** Returns true if all nodes on one side of a cut are down, so that the link would carry nothing. */
function endsAtDeadSite(cut: Cut, { situation: { silent, cutOff } }: Reach): boolean {
  return cut.some(({ ids }) => ids.size > 0 && [...ids].every((id) => silent.has(id) && !cutOff.has(id)));
}

/** Says which TiDB serves all queries wherever PD's leader is, or else with PD's leader at one site. */
function detourOf(described: Description, reach: Reach): Message[] {
  const servers = serversThatServe(reach, reach.seats);
  if (servers !== undefined)
    return [message(messages.send, { servers }), ...overloadOf(described, reach, reach.seats)];
  // A leader that need not move is the better choice, and then one with which the application need not.
  const used = reach.origins.filter(({ isUsed }) => isUsed);
  const rank = (seat: PdSeat) => Number(!reach.leading.includes(seat)) + reach.failingAt(used, [seat]).mid;
  return (
    reach.seats
      .filter(({ place }) => place.name !== '' && place.part === undefined)
      .sort((a, b) => rank(a) - rank(b) || byName(a.place.name, b.place.name))
      .map((seat) => {
        const servers = serversThatServe(reach, [seat]);
        return (
          servers && [
            message(messages.withPd, { site: seat.place.name, servers }),
            ...overloadOf(described, reach, [seat]),
          ]
        );
      })
      .find(Boolean) ?? []
  );
}

/** Warns if the TiDB servers that still serve every query cannot carry the whole load. */
function overloadOf(described: Description, reach: Reach, seats: readonly PdSeat[]): Message[] {
  const serving = new Set(originsThatServe(reach, seats).flatMap(({ servers }) => servers));
  const cpu = serverOverload(described, serving);
  if (cpu === undefined) return [];
  return [
    message(cpu.guess ? messages.perhapsOverloaded : messages.overloaded, {
      share: printShare(cpu.at, 'rough'),
    }),
  ];
}

function originsThatServe({ origins, failingAt }: Reach, seats: readonly PdSeat[]): RequestOrigin[] {
  return origins.filter((origin) => failingAt([origin], seats).high === 0);
}

/** Names the TiDB servers of which no request fails, with PD's leader on any of these seats. */
function serversThatServe(reach: Reach, seats: readonly PdSeat[]): Message | undefined {
  const serving = originsThatServe(reach, seats);
  if (serving.length === 0 || reach.offline > 0) return undefined;
  const others = reach.origins.filter((origin) => !serving.includes(origin));
  if (serving.some(({ site }) => site.name === '' || others.some((other) => other.site === site))) {
    const failing = new Set(others.flatMap(({ servers }) => servers));
    const ids = [...new Set(serving.flatMap(({ servers }) => servers))].filter((id) => !failing.has(id));
    return ids.length === 0 ? undefined : message(messages.named, { servers: abbreviatedList(ids, 3) });
  }
  const sites = listOf([...new Set(serving.map(({ site }) => site.name))].sort(byName));
  const isKnown = !reach.uncertainRoles.includes('tidb') && serving.some(({ servers }) => servers.length > 0);
  return message(isKnown ? messages.inSites : messages.perhapsInSites, { sites });
}

/** Says what `enable-forwarding` would change, if it helps against every cut that makes requests fail. */
function forwardingSteps({ stage, script: { start } }: Ending): Step[] {
  const failing = stage.periods.filter(({ behindCut }) => (behindCut?.high ?? 0) > 0);
  if (failing.some(({ service, noQuorum }) => stopsService(service) || noQuorum > 0)) return [];
  const reaches = [...new Set(failing.flatMap(({ reach }) => reach ?? []))];
  if (reaches.length === 0 || !reaches.every(isCuredByForwarding)) return [];
  if (reaches.every((reach) => reach.situation.cuts.every((cut) => endsAtDeadSite(cut, reach)))) return [];
  // Elections and DR auto-sync add waits of their own.
  const isOnlyWait = reaches.every(
    ({ situation, mayElectPd, pausedCommits }) =>
      situation.silent.size === 0 && !mayElectPd && pausedCommits() === 0,
  );
  const times = { time: printDuration(forwardingTime.mid), longest: printDuration(forwardingTime.high) };
  const obstacle = whyNoPlaceForForwarding(start.demand.subject.cluster);
  const [busy] = reaches.flatMap((reach) => busyDetourOf(start, withForwarding(reach)) ?? []);
  const cautions = [busy?.sentence ?? [], forwardingFault(start.version) ?? [], obstacle ?? []].flat();
  return [
    {
      title: isOnlyWait ? message(messages.forwardsAfter, times) : message(messages.forwards),
      commands: [],
      ...(cautions.length > 0 && { unless: paragraph(cautions) }),
      when: 'beforehand',
      // TiUP writes meta.yaml itself, so that file takes no edit.
      ...(start.kind !== 'tiup-meta' && obstacle === undefined && { edit: forwardingEdit }),
    },
  ];
}
