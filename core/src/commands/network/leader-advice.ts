/** Advises where the leaders should be. The advice is tried with the edit `leaders`, and promises what that edit gives. */

import { setLeaderPriority } from '../../answers/actions/pd-settings';
import { bearingValues } from '../../answers/conditions/ignored';
import { overloadAt } from '../../answers/conditions/used-servers';
import { commandTargetOf } from '../../answers/diagnosis/advice/command-target';
import { commandsWithSetup } from '../../answers/diagnosis/advice/next-steps';
import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printWait } from '../../base/units/print';
import { type Description, describeCluster } from '../../model/description/describe';
import { leaderPriority } from '../../model/description/placement/leader-priorities';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import { type Network, withPdLeaderAt } from '../../model/network/network';
import { nodesAt, type SiteShare } from '../../model/network/sites';
import { isServing, meanWaitsOf } from '../../model/network/waits';
import type { LeaderAdvice } from '../../model/results/network/network-result';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import { ignoredValues } from '../../workspace/record/plan-values';
import { withEdits } from '../compare/versions';
import { versionOf } from '../open-proposal';
import { leaderPriceOf, leadingStoresMessage, lostLevels } from './leader-price';
import { type LeaderTable, leaderTableOf, type SiteLeaderRow } from './leader-table';

const messages = {
  leaders: tr('With the leaders in {place}, a write waits {write}.'),
  ifBeside: tr(
    'With the leaders in {place}, a write waits {write}, if the application uses only the TiDB there.',
  ),
  pdLeader: tr('With PD’s leader in {place}, beside the leaders of the Regions, a write waits {write}.'),
  addFirst: tr('So add TiDB there first.'),
  byHand: tr(
    'Keep the leaders there with a placement policy or with rules, and give a PD member there the highest leader_priority.',
  ),
};

type Advice = Unrendered<LeaderAdvice>;

/** Returns true if a write gets faster by a fifth, and by at least 2 ms. */
function isWorthIt(todayMs: number, newMs: number): boolean {
  return todayMs - newMs >= Math.max(2, todayMs / 5);
}

/** Returns true if a link is longer than is usual between zones. Other clusters get no advice. */
export function mayAdvise({ links }: Network): boolean {
  return links.all().some(({ roundTripMs }) => roundTripMs.mid > usualRoundTripMs.zone.mid);
}

/** Returns the advice, or undefined if no place is clearly better. */
export function leaderAdviceOf(
  opened: OpenedCluster,
  table: LeaderTable | undefined = leaderTableOf(opened),
): Advice | undefined {
  const [best] = table?.sites ?? [];
  if (table === undefined || best === undefined) return undefined;
  const { network, writeMs } = table.today;
  if (!mayAdvise(network)) return undefined;
  // An ignored value may hide the longest link, or the place of the application.
  const ignored = ignoredValues(opened.cluster, opened.workspace);
  if (bearingValues(ignored, ['waits']).deciding.length > 0) return undefined;
  const origins = originsAfter(best);
  const expected = meanWaitsOf(best.network, origins);
  if (!isWorthIt(writeMs, expected.writeMs)) return undefined;
  const described = describeCluster(opened.cluster, opened.plan);
  const { name } = best.site;
  const args = { place: name, write: printWait(expected.writeMs) };
  if (
    network.leaders.every(({ site }) => site === best.site) &&
    ['known', 'preferred'].includes(network.pdLeader.standing)
  )
    return pdLeaderAdvice(described, best);
  const trial = tried(opened, best.place, name);
  if (trial === undefined) {
    const sentence = message(moves(network, origins) ? messages.ifBeside : messages.leaders, args);
    const price = [...overloadPrice(described, origins, name), leadingStoresMessage(best.network, name)];
    return { site: name, edit: null, ...expected, sentence, price, byHand: message(messages.byHand) };
  }
  // Among three regions, leaders in a whole region wait about as long as in one of its zones, and have more stores.
  const [[key, city] = [], zone] = best.site.path;
  const losesLevel = ({ after }: Trial) => lostLevels(described, after).length > 0;
  const cities = network.sites.all.map((site) => site.city);
  const isWide = new Set(cities).size >= 3 && cities.filter((one) => one === best.site.city).length > 1;
  const wider =
    zone && city && (isWide || losesLevel(trial)) ? tried(opened, `${key}=${city}`, city) : undefined;
  const chosen = [...(wider && !losesLevel(wider) ? [wider] : []), trial].find(({ after }) =>
    isWorthIt(writeMs, meanWaitsOf(after.network).writeMs),
  );
  return chosen && triedAdvice(described, chosen);
}

interface Trial {
  readonly edit: string;
  readonly name: string;
  readonly after: Description;
}

/** Makes the edit as `compare --edit` does. Returns undefined if it is refused. */
function tried(today: OpenedCluster, place: string, name: string): Trial | undefined {
  const edit = `leaders ${place}`;
  const edited = withEdits(today, [edit], 'en');
  if (!edited.ok) return undefined;
  const { cluster, plan } = versionOf(today, edited.result);
  const after = describeCluster(cluster, plan);
  return isServing(after.network) ? { edit, name, after } : undefined;
}

function triedAdvice(before: Description, { edit, name, after }: Trial): Advice {
  const waits = meanWaitsOf(after.network);
  const { places } = after.network.application;
  const template = moves(before.network, places) ? messages.ifBeside : messages.leaders;
  const sentence = message(template, { place: name, write: printWait(waits.writeMs) });
  return {
    site: name,
    edit,
    ...waits,
    sentence,
    price: [...overloadPrice(before, places, name), ...leaderPriceOf(before, after, name)],
  };
}

/** Names the overload and its cure, if the application moves to TiDB servers that cannot carry it. */
function overloadPrice(described: Description, origins: readonly SiteShare[], place: string): Message[] {
  const overload = moves(described.network, origins) && overloadAt(described, origins, place);
  return overload ? [overload.sentence, message(messages.addFirst)] : [];
}

/** Returns the advice for a cluster in which only PD's leader is far from the leaders of the Regions. */
function pdLeaderAdvice(described: Description, { site }: SiteLeaderRow): Advice | undefined {
  const { network, nodes } = described;
  const members = nodesAt(nodes, network.sites, site).filter(({ role, isDown }) => role === 'pd' && !isDown);
  const waits = meanWaitsOf(withPdLeaderAt(network, site));
  if (members.length === 0 || !isWorthIt(meanWaitsOf(network).writeMs, waits.writeMs)) return undefined;
  const actions = members.map(({ name }) => setLeaderPriority(name, leaderPriority.besideLeaders));
  const sentence = message(messages.pdLeader, { place: site.name, write: printWait(waits.writeMs) });
  const commands = commandsWithSetup(actions, commandTargetOf(described, []));
  return { site: site.name, edit: null, ...waits, sentence, price: [], ...commands };
}

/** Returns the sites of the application after the move. Without `workload.zone`, it follows the leaders. */
function originsAfter({ site, network: { application, servers } }: SiteLeaderRow): readonly SiteShare[] {
  const follows = application.standing !== 'stated' && servers.some((one) => one.site === site);
  return follows ? [{ site, share: 1 }] : application.places;
}

/** Returns true if the application uses a site today that is not among `origins`. */
function moves({ application }: Network, origins: readonly SiteShare[]): boolean {
  return application.places.some(({ site }) => origins.every((one) => one.site.name !== site.name));
}
