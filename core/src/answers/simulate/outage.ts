/** Finds the worst lasting outage: how much data is offline, for how long, and which parts cause it. */

import { localized, type Message, message, type Template, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration, printShare } from '../../base/units/print';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { Node } from '../../model/description/nodes';
import { partName } from '../../model/results/names';
import type { ClientResult } from '../../model/results/results';
import { stoppedPart } from '../../model/results/service';
import { type OutageResult, worstLasting } from '../../model/results/simulation/lasting';
import { hasMajority } from '../../simulator/pd/outage';
import type { SharePoint } from '../../simulator/simulation/shares';
import type { Period } from '../../simulator/simulation/stage';
import { listed } from '../conditions/name-lists';
import type { Ending } from './ending';

const headlines = {
  quorums: {
    lasting: tr('{share} of the data is offline'),
    ending: {
      ...tr('{share} of the data is offline for {time}'),
      short: tr('{share} of data offline for {time}'),
    },
  },
  pd: {
    lasting: {
      ...tr('All data is offline: PD has no majority'),
      short: tr('All data is offline: no PD majority'),
    },
    ending: {
      ...tr('All data is offline for {time}: PD has no majority'),
      short: tr('Offline for {time}: no PD majority'),
    },
  },
  tidb: {
    lasting: tr('All queries fail: no TiDB is left'),
    ending: {
      ...tr('All queries fail for {time}: no TiDB is left'),
      short: tr('Queries fail for {time}: no TiDB'),
    },
  },
  tiproxy: {
    lasting: tr('All queries fail: no TiProxy is left'),
    ending: {
      ...tr('All queries fail for {time}: no TiProxy is left'),
      short: tr('Queries fail for {time}: no TiProxy'),
    },
  },
} satisfies Record<OutageResult['what'], Record<string, Template>>;

const messages = {
  share: tr('{share}'),
  holds: tr('{parts} holds {down} of its {voters} copies.'),
  hold: tr('{parts} hold {down} of its {voters} copies.'),
  holdsMany: tr('Without {parts}, its Regions have no quorum.'),
  noQuorum: tr('Its Regions have no quorum.'),
  pd: tr('Without {parts}, PD has {left} of its {count} members and gives out no timestamps.'),
  tidb: tr('Without {parts}, no TiDB server takes connections.'),
  tiproxy: tr('Without {parts}, no TiProxy takes connections.'),
  alsoQuorums: tr('{share} of the Regions have no quorum either.'),
  itStarts: tr('Nothing is lost while it can start again.'),
  oneStarts: tr('Nothing is lost while one of them can start again.'),
  allStart: tr('Nothing is lost while they can start again.'),
  noCopy: tr('{share} of the data has no other copy. If the disks are gone, only a backup restores it.'),
};

const fractions: readonly (readonly [share: number, name: Template])[] = [
  [1 / 4, tr('A quarter')],
  [1 / 3, tr('A third')],
  [1 / 2, tr('Half')],
  [2 / 3, tr('Two thirds')],
  [1, tr('All')],
];

const englishNumbers = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];

/** The time after the end of the cause within which processes start and requests are retried. */
const returnMostMs = 3 * 60_000;

/** A span of time with one cause and one offline fraction, together with its last period. */
interface Stretch extends Omit<OutageResult, 'sentence'> {
  readonly period: Period;
}

/**
 * Returns the worst lasting outage. `unavailable` is the fraction without a quorum over time. Its last point also
 * includes fractions that are too small for the sample.
 */
export function outageOf(
  ending: Ending,
  unavailable: readonly SharePoint[],
): Unrendered<OutageResult> | undefined {
  const worst = worstLasting(stretchesOf(ending, unavailable.at(-1)?.share ?? 0));
  if (worst === undefined) return undefined;
  const { period, ...outage } = worst;
  return { ...outage, sentence: paragraph(causeOf(ending, worst)) };
}

/** Returns an outage's headline. If the outage explains all of the applications' downtime, it states that downtime. */
export function outageHeadline(
  { what, share, fromMs, toMs }: Omit<OutageResult, 'sentence'>,
  longestMs: ClientResult['longestMs'],
): Message {
  const ownMs = (toMs ?? fromMs) - fromMs;
  const isAll = longestMs !== null && longestMs >= ownMs && longestMs <= ownMs + returnMostMs;
  return message(headlines[what][toMs === null ? 'lasting' : 'ending'], {
    share: shareName(share),
    time: printDuration(isAll ? longestMs : ownMs),
  });
}

/** Returns, by store id, the fraction of the store's Regions that have no quorum at the end. */
export function offlineByStore({ stage: { world }, last }: Ending): Map<number, number> {
  const weights = (regions: readonly Region[]) => {
    const sums = new Map<number, number>();
    for (const { id, peers } of regions)
      for (const { storeId } of peers) sums.set(storeId, (sums.get(storeId) ?? 0) + world.weightOf(id));
    return sums;
  };
  const all = weights(last.offline.length === 0 ? [] : world.regions);
  return new Map([...weights(last.offline)].map(([id, weight]) => [id, weight / (all.get(id) || 1)]));
}

/** Prints a fraction, using a word such as "Half" only if both print as the same percentage. */
function shareName(share: number): Message {
  const printed = printShare(share);
  const [, name] = fractions.find(([fraction]) => printShare(fraction).text === printed.text) ?? [];
  return message(name ?? messages.share, { share: printed });
}

function stretchesOf({ stage: { periods }, last }: Ending, lastShare: number): Stretch[] {
  const stretches: Stretch[] = [];
  for (const [at, period] of periods.entries()) {
    const { service, noQuorum, tMs } = period;
    const what = stoppedPart(service) ?? 'quorums';
    const share = what !== 'quorums' ? 1 : period === last ? lastShare || noQuorum : noQuorum;
    const before = stretches.at(-1);
    const goesOn = before?.what === what && printShare(before.share).text === printShare(share).text;
    if (goesOn) stretches.pop();
    stretches.push({
      what,
      share,
      fromMs: goesOn ? before.fromMs : tMs,
      toMs: periods[at + 1]?.tMs ?? null,
      period,
    });
  }
  return stretches;
}

interface Part {
  readonly name: string;
  readonly nodes: readonly Node[];
}

/** Returns the failed domains, and the single nodes that were already down or restart. Nested parts are left out. */
function partsDown({ script }: Ending, { domains, members, serving }: Period): Part[] {
  const others = members.filter((node) => !serving.includes(node));
  const all = [
    ...domains.map(({ path, nodes }) => ({ name: partName(path, { among: script.cluster.nodes }), nodes })),
    ...others.map((node) => ({ name: node.name, nodes: [node] })),
  ];
  const covers = (outer: Part, inner: Part) => inner.nodes.every((node) => outer.nodes.includes(node));
  const isWithin = (part: Part, at: number) =>
    all.some((other, otherAt) => covers(other, part) && (otherAt < at || !covers(part, other)));
  // The far side of a partition has no name, so it is left out.
  return all.filter((part, at) => !isWithin(part, at) && part.name !== '');
}

function causeOf(ending: Ending, { what, period }: Stretch): Message[] {
  const { members, serving, noQuorum, lost } = period;
  const down = partsDown(ending, period);
  const noCopy = lost > 0 ? [message(messages.noCopy, { share: printShare(lost) })] : [];
  if (what === 'quorums') return quorumCause(ending, period, down, noCopy);
  const isOfRole = ({ role }: Node) => role === what;
  const parts = down.filter(({ nodes }) => nodes.some(isOfRole));
  const args = {
    parts: namesIn(parts),
    left: numberName(serving.filter(isOfRole).length),
    count: numberName(members.filter(isOfRole).length),
  };
  return [
    ...(parts.length === 0 ? [] : [message(messages[what], args)]),
    ...(noQuorum > 0 ? [message(messages.alsoQuorums, { share: printShare(noQuorum) })] : []),
    ...noCopy,
  ];
}

function quorumCause(
  { script }: Ending,
  { offline }: Period,
  down: readonly Part[],
  noCopy: readonly Message[],
): Message[] {
  const storesOf = ({ nodes }: Part) =>
    new Set(script.cluster.stores.flatMap(({ node, store }) => (nodes.includes(node) ? store.id : [])));
  const voters = offline.map(({ peers }) => peers.flatMap((peer) => (isLearner(peer) ? [] : peer.storeId)));
  const holders = new Set(voters.flat());
  const parts = down
    .map((part) => ({ ...part, stores: storesOf(part) }))
    .filter(({ stores }) => [...stores].some((id) => holders.has(id)));
  const gone = new Set(parts.flatMap(({ stores }) => [...stores]));
  // A cut network link breaks quorums too, and then no node has to start again.
  if (parts.length === 0 || offline.some((region) => hasMajority(region, (id) => !gone.has(id))))
    return [message(messages.noQuorum), ...noCopy];
  const counts = voters.map((ids) => ({ all: ids.length, down: ids.filter((id) => gone.has(id)).length }));
  const [first = { all: 0, down: 0 }] = counts;
  const isEven = first.all > 1 && counts.every(({ all, down }) => all === first.all && down === first.down);
  const isOne = parts.length === 1;
  const cause = message(!isEven ? messages.holdsMany : isOne ? messages.holds : messages.hold, {
    parts: namesIn(parts),
    down: numberName(first.down),
    voters: numberName(first.all),
  });
  if (noCopy.length > 0) return [cause, ...noCopy];
  const isAnyEnough = parts.every(({ stores }) =>
    offline.every((region) => hasMajority(region, (id) => stores.has(id) || !gone.has(id))),
  );
  return [cause, message(isOne ? messages.itStarts : isAnyEnough ? messages.oneStarts : messages.allStart)];
}

function namesIn(parts: readonly Part[]): Message {
  return listed(parts.map(({ name }) => name));
}

function numberName(count: number): Message {
  return localized((language) => (language === 'en' ? englishNumbers[count] : undefined) ?? String(count));
}
