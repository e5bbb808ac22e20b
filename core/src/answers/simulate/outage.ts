/**
 * Finds the worst outage that lasts longer than a leader election: how much data is offline, for how long, and which
 * failure domains or nodes cause it.
 */

import { sum } from '../../base/collections/sum';
import { majority } from '../../base/facts/majority';
import { isEnglish, localized, type Message, message, type Template, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration, printShare } from '../../base/units/print';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { Node } from '../../model/description/nodes';
import { partName } from '../../model/results/names';
import type { ClientResult, SimulateResult } from '../../model/results/results';
import { stoppedPart } from '../../model/results/service';
import { type OutageResult, worstLasting } from '../../model/results/simulation/lasting';
import { hasMajority } from '../../simulator/pd/outage';
import { nodesIn } from '../../simulator/simulation/script/script';
import type { SharePoint } from '../../simulator/simulation/shares';
import type { Period } from '../../simulator/simulation/stage';
import { shareName } from '../conditions/share-name';
import type { Ending } from './ending';

/** The headlines by cause, for an outage that never ends (`lasting`) and for one that does (`ending`). */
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
      ...tr('All data is offline, because PD has no majority'),
      short: tr('All data is offline: no PD majority'),
    },
    ending: {
      ...tr('All data is offline for {time}, because PD has no majority'),
      short: tr('Offline for {time}: no PD majority'),
    },
  },
  tidb: {
    lasting: {
      ...tr('All queries fail, because no TiDB is left'),
      short: tr('All queries fail: no TiDB is left'),
    },
    ending: {
      ...tr('All queries fail for {time}, because no TiDB is left'),
      short: tr('Queries fail for {time}: no TiDB'),
    },
  },
  tiproxy: {
    lasting: {
      ...tr('All queries fail, because no TiProxy is left'),
      short: tr('All queries fail: no TiProxy is left'),
    },
    ending: {
      ...tr('All queries fail for {time}, because no TiProxy is left'),
      short: tr('Queries fail for {time}: no TiProxy'),
    },
  },
} satisfies Record<OutageResult['what'], Record<string, Template>>;

const messages = {
  holds: tr('Without {parts}, the offline Regions lack {down} of their {voters} replicas.'),
  holdsMany: tr('Without {parts}, the offline Regions have no quorum.'),
  noQuorum: tr('The offline Regions have no quorum.'),
  pd: tr('Without {parts}, PD has {left} of its {count} members, and gives out no timestamps.'),
  pdCut: tr('No PD member reaches a majority of the {count} members, so PD gives out no timestamps.'),
  tidb: tr('Without {parts}, no TiDB server takes connections.'),
  tiproxy: tr('Without {parts}, no TiProxy takes connections.'),
  alsoQuorums: tr('In TiKV, {share} of the Regions lose their quorum too.'),
  allStart: tr('Nothing is lost as long as the failed stores can start again.'),
  oneStarts: tr('Nothing is lost as long as one of them can start again.'),
  namedStart: tr('Nothing is lost as long as {parts} can start again.'),
  stillRun: tr('Nothing is lost, because the stores keep their data.'),
  disksLost: tr('If the disks are lost too, only an unsafe recovery or a backup brings that data back.'),
  noCopy: tr(
    '{share} of the data has no other replica. If the disks are gone, only a backup restores that data, and an unsafe recovery does not.',
  ),
};

const englishNumbers = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];

/** The longest time that applications need to resume after an outage, while processes start and requests are retried. */
const maxResumeMs = 3 * 60_000;

/** A run of consecutive periods with the same cause (`what`) and the same offline fraction. `period` is the last of them. */
interface Stretch extends Omit<OutageResult, 'sentence'> {
  readonly period: Period;
}

/**
 * Returns the worst outage. `unavailable` is the fraction of Regions without a quorum over time. The final period takes
 * its fraction from the last point, because the sample can miss a very small outage.
 */
export function outageOf(
  ending: Ending,
  unavailable: readonly SharePoint[],
): Unrendered<OutageResult> | undefined {
  const worst = worstLasting(stretchesOf(ending, unavailable.at(-1)?.share ?? 0));
  if (worst === undefined) return undefined;
  const { period, ...outage } = worst;
  return {
    ...outage,
    sentence: paragraph(causeSentences(ending, worst)),
    ...(needsRecovery(ending, period) && { needsRecovery: true }),
  };
}

/** Returns true if some Region would lack a quorum even if every store with an intact disk came back. */
export function needsRecovery({ script }: Ending, { offline, destroyed }: Period): boolean {
  const lostIds = new Set(
    script.described.stores.flatMap(({ node, store }) => (destroyed.includes(node) ? store.id : [])),
  );
  return offline.some((region) => !hasMajority(region, (id) => !lostIds.has(id)));
}

/** Returns the time without any TiProxy, if it is unknown whether the applications use one. */
export function proxyGapOf({ stage: { periods } }: Ending): Pick<SimulateResult, 'withoutProxyMs'> {
  const spansMs = periods.flatMap(({ tMs, service: { tiproxy, tiproxyUnknown, needsTiproxy } }, index) =>
    tiproxy === 0 && !tiproxyUnknown && !needsTiproxy ? (periods[index + 1]?.tMs ?? Infinity) - tMs : [],
  );
  const totalMs = sum(spansMs);
  return totalMs === 0 ? {} : { withoutProxyMs: Number.isFinite(totalMs) ? totalMs : null };
}

/**
 * Returns an outage's headline. `longestMs` is the applications' longest downtime. The headline states that downtime if
 * it is just the outage plus the time to resume. Otherwise it states the length of the outage.
 */
export function outageHeadline(
  { what, share, fromMs, toMs }: Omit<OutageResult, 'sentence'>,
  longestMs: ClientResult['longestMs'],
): Message {
  const outageMs = (toMs ?? fromMs) - fromMs;
  const explainsDowntime = longestMs !== null && longestMs >= outageMs && longestMs <= outageMs + maxResumeMs;
  return message(headlines[what][toMs === null ? 'lasting' : 'ending'], {
    share: shareName(share),
    time: printDuration(explainsDowntime ? longestMs : outageMs),
  });
}

/** Returns, by store id, the fraction of the store's Regions that have no quorum at the end. */
export function offlineByStore({ stage: { world }, lastPeriod }: Ending): Map<number, number> {
  const weightByStore = (regions: readonly Region[]) => {
    const sums = new Map<number, number>();
    for (const { id, peers } of regions)
      for (const { storeId } of peers) sums.set(storeId, (sums.get(storeId) ?? 0) + world.weightOf(id));
    return sums;
  };
  const totals = weightByStore(lastPeriod.offline.length === 0 ? [] : world.regions);
  return new Map(
    [...weightByStore(lastPeriod.offline)].map(([id, weight]) => [id, weight / (totals.get(id) || 1)]),
  );
}

function stretchesOf({ stage: { periods }, lastPeriod }: Ending, lastShare: number): Stretch[] {
  const stretches: Stretch[] = [];
  for (const [index, period] of periods.entries()) {
    const { service, noQuorum, tMs } = period;
    const what = stoppedPart(service) ?? 'quorums';
    const share = what !== 'quorums' ? 1 : period === lastPeriod ? lastShare || noQuorum : noQuorum;
    const previous = stretches.at(-1);
    const continuesPrevious =
      previous?.what === what && printShare(previous.share).text === printShare(share).text;
    if (continuesPrevious) stretches.pop();
    stretches.push({
      what,
      share,
      fromMs: continuesPrevious ? previous.fromMs : tMs,
      toMs: periods[index + 1]?.tMs ?? null,
      period,
    });
  }
  return stretches;
}

/** A failed domain, or a single node that is down. */
interface DownPart {
  readonly name: string;
  readonly nodes: readonly Node[];
}

/** Returns the failed domains, and the other nodes that are down or restarting. Omits a part that lies inside another. */
function partsDown({ script }: Ending, { domains, members, serving }: Period): DownPart[] {
  const downNodes = members.filter((node) => !serving.includes(node));
  const parts = [
    ...domains.map(({ path, nodes }) => ({
      name: partName(path, { withLevel: true, among: script.described.nodes }),
      nodes,
    })),
    ...downNodes.map((node) => ({ name: node.name, nodes: [node] })),
  ];
  const covers = (outer: DownPart, inner: DownPart) =>
    inner.nodes.every((node) => outer.nodes.includes(node));
  const isCoveredByOther = (part: DownPart, index: number) =>
    parts.some((other, otherIndex) => covers(other, part) && (otherIndex < index || !covers(part, other)));
  return parts.filter((part, index) => !isCoveredByOther(part, index));
}

function causeSentences(ending: Ending, { what, period }: Stretch): Message[] {
  const { members, serving, noQuorum, lost } = period;
  const down = partsDown(ending, period);
  const hasLostDisks = needsRecovery(ending, period);
  const lossSentences =
    lost > 0
      ? [message(messages.noCopy, { share: printShare(lost) })]
      : hasLostDisks
        ? [message(messages.disksLost)]
        : [];
  if (what === 'quorums') return quorumCause(ending, period, down, lossSentences);
  const isOfRole = ({ role }: Node) => role === what;
  const parts = down.filter(({ nodes }) => nodes.some(isOfRole));
  const args = {
    parts: namesIn(parts),
    left: numberName(serving.filter(isOfRole).length),
    count: numberName(members.filter(isOfRole).length),
  };
  const isPdCut =
    what === 'pd' && serving.filter(isOfRole).length >= majority(members.filter(isOfRole).length);
  return [
    ...(isPdCut
      ? [message(messages.pdCut, args)]
      : parts.length === 0
        ? []
        : [message(messages[what], args)]),
    ...(noQuorum > 0 ? [message(messages.alsoQuorums, { share: printShare(noQuorum) })] : []),
    ...lossSentences,
  ];
}

function quorumCause(
  { script, failures }: Ending,
  { offline, destroyed }: Period,
  down: readonly DownPart[],
  lossSentences: readonly Message[],
): Message[] {
  const storesOf = ({ nodes }: DownPart) =>
    new Set(script.described.stores.flatMap(({ node, store }) => (nodes.includes(node) ? store.id : [])));
  const votersByRegion = offline.map(({ peers }) =>
    peers.flatMap((peer) => (isLearner(peer) ? [] : peer.storeId)),
  );
  const voterStoreIds = new Set(votersByRegion.flat());
  const parts = down
    .map((part) => ({ ...part, stores: storesOf(part) }))
    .filter(({ stores }) => [...stores].some((id) => voterStoreIds.has(id)));
  const downStoreIds = new Set(parts.flatMap(({ stores }) => [...stores]));
  // If a Region is offline although a majority of its voters is up, a cut network link is the cause. The sentences
  // about nodes that must start again would then be wrong.
  if (parts.length === 0 || offline.some((region) => hasMajority(region, (id) => !downStoreIds.has(id))))
    return [message(messages.noQuorum), ...lossSentences];
  const counts = votersByRegion.map((ids) => ({
    all: ids.length,
    down: ids.filter((id) => downStoreIds.has(id)).length,
  }));
  const [first = { all: 0, down: 0 }] = counts;
  const areCountsUniform =
    first.down < first.all && counts.every(({ all, down }) => all === first.all && down === first.down);
  const cause = message(!areCountsUniform ? messages.holdsMany : messages.holds, {
    parts: namesIn(parts),
    down: numberName(first.down),
    voters: numberName(first.all),
  });
  if (lossSentences.length > 0) return [cause, ...lossSentences];
  const intact = parts.filter(({ nodes }) => !nodes.every((node) => destroyed.includes(node)));
  if (intact.length < parts.length) return [cause, message(messages.namedStart, { parts: namesIn(intact) })];
  const stillRunning = nodesIn(
    failures.flatMap(({ how, domains }) =>
      ['partition', 'pause', 'hang'].includes(how.kind) ? domains : [],
    ),
  );
  if (parts.every(({ nodes }) => nodes.every((node) => stillRunning.includes(node))))
    return [cause, message(messages.stillRun)];
  const canEachPartRestoreQuorums = parts.every(({ stores }) =>
    offline.every((region) => hasMajority(region, (id) => stores.has(id) || !downStoreIds.has(id))),
  );
  return [
    cause,
    message(parts.length > 1 && canEachPartRestoreQuorums ? messages.oneStarts : messages.allStart),
  ];
}

function namesIn(parts: readonly DownPart[]): Message {
  return abbreviatedList(parts.map(({ name }) => name));
}

function numberName(count: number): Message {
  return localized((language) => (isEnglish(language) ? englishNumbers[count] : undefined) ?? String(count));
}
