/** Computes the load on the remaining nodes at the worst moment of a simulation. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { atLowEnd } from '../../model/capacity/guesses';
import { isHardLimit } from '../../model/capacity/hard-limits';
import { settingAgainstRepair } from '../../model/capacity/losses/repair-way';
import {
  causeReader,
  overloadsByScope,
  servingLoad,
  usagesWithAllNodes,
  withStandings,
} from '../../model/capacity/serving-load';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { DescribedStore } from '../../model/description/stores';
import { fillOf } from '../../model/disks/account/known-fill';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { diskOverloads, lowMark } from '../../model/disks/fills';
import { busiestFirst, busyShare, loadName, type Overload } from '../../model/results/overload';
import { resourceNames } from '../../model/results/resource';
import type { LoadResult } from '../../model/results/results';
import { nodesIn } from '../../simulator/simulation/script/script';
import type { Period } from '../../simulator/simulation/stage';
import type { Ending } from './ending';

const messages = {
  high: tr('{scope} needs {peak} of its {resource} (was {before}) and has little headroom.'),
  guessed: tr('By a guess, {scope} needs {peak} of its {resource} (was {before}).'),
  over: tr('{scope} needs {peak} of its {resource} (was {before}) and cannot carry the load.'),
};

/**
 * Returns the peak use of each resource, for the components whose load is known. An entry's `scope` is a role, a
 * machine or a node. `before` is the used fraction at the start, and `peak` at the worst moment.
 */
export function peakLoadOf(ending: Ending, periods: readonly Period[] = ending.stage.periods): LoadResult[] {
  const overfull = diskOverloads(ending.script.start).flatMap(({ scope, resource, at }) =>
    at > 1 ? { scope, resource, before: at, peak: at, atMs: 0 } : [],
  );
  return withoutDuplicates([...workLoadOf(ending, periods), ...overfull, ...diskSpacePeaks(ending)]);
}

/** Works like `peakLoadOf`, but leaves out the disk space, which takes longest to compute. */
export function workLoadOf(ending: Ending, periods: readonly Period[]): LoadResult[] {
  const { start, described } = ending.script;
  const peaksIn = (one: Description) =>
    workPeaks([one, one === start ? described : atLowEnd(described)], ending, periods).map((peak) => ({
      ...peak,
      at: peak.peak,
    }));
  return withoutDuplicates(withStandings(start, peaksIn).map(({ at: _, ...peak }) => peak));
}

/** Returns the peaks that are at least busy, in the form of the judge. With `described`, a TiKV's disk that is low on space counts too. */
export function busyPeaksOf(load: readonly LoadResult[], described?: Description): Overload[] {
  const isTikv = (scope: string) =>
    scope === 'tikv' || described?.stores.some(({ node }) => node.id === scope && node.role === 'tikv');
  return busiestFirst(
    load.map(({ before: _, atMs: __, peak, ...name }) => {
      const isOfTikvDisk = name.resource === 'disk-space' && isTikv(name.scope);
      return { ...name, at: peak, ...(described && isOfTikvDisk && lowMark(peak, diskLimitsOf(described))) };
    }),
  );
}

/** Removes duplicate entries. They occur because components that share a machine each report that machine. */
function withoutDuplicates(entries: readonly LoadResult[]): LoadResult[] {
  return [
    ...groupBy(entries, ({ scope, component, resource }) => `${scope} ${component} ${resource}`).values(),
  ].map(([first]) => first);
}

/**
 * Returns the peak use of each component's resources other than disk space. The component's busiest machine or node
 * gets another entry if it is busy, and busier than the component as a whole.
 */
function workPeaks(
  [start, described]: readonly [Description, Description],
  ending: Ending,
  periods: readonly Period[],
): LoadResult[] {
  const startUsages = usagesWithAllNodes(start).filter(isHardLimit);
  if (startUsages.length === 0) return [];
  const points = periods.map((period) => {
    const { tMs, serving } = period;
    const usages = servingLoad(described, serving, rebuiltShareReader(ending, period));
    return { tMs, usages, causeOf: causeReader(described, () => serving) };
  });
  const isAnyAway = periods.some(({ serving, members }) => serving.length < members.length);
  return startUsages.flatMap((before) => {
    const { component, resource } = before;
    const timeline = points.flatMap(({ tMs, usages, causeOf }) =>
      usages
        .filter((usage) => usage.component === component && usage.resource === resource)
        .map((usage) => ({ tMs, causeOf, parts: overloadsByScope(usage) })),
    );
    const atStart = overloadsByScope(before);
    // An application that loses all its TiDB at once moves to the others, whose peak can be below the load before.
    const first = timeline.findLast(({ tMs }) => tMs === 0);
    const [own, later] =
      first && before.near && first.parts[0].within === undefined
        ? [first, timeline.filter(({ tMs }) => tMs > 0)]
        : [{ tMs: 0, parts: atStart, causeOf: causeReader(start, () => start.nodes) }, timeline];
    // The first of the parts is the whole component, and the last is its busiest node, machine or domain.
    const peakAt = (index: 0 | -1): LoadResult => {
      const partOf = (parts: typeof atStart) => parts.at(index) ?? parts[0];
      const { tMs, parts, causeOf } = later.reduce(
        (a, b) => (isBeyond(partOf(b.parts).at, partOf(a.parts).at) ? b : a),
        own,
      );
      const { at, ...name } = partOf(parts);
      return {
        ...name,
        before: partOf(atStart).at,
        peak: at,
        atMs: tMs,
        ...(isAnyAway && causeOf(before, partOf(parts))),
      };
    };
    const [whole, busiest] = [peakAt(0), peakAt(-1)];
    return isBeyond(busiest.peak, Math.max(busyShare, whole.peak)) ? [whole, busiest] : [whole];
  });
}

/**
 * Returns a function that gives the fraction of an absent node's replicas that PD has rebuilt by the end of a period. The
 * last period lasts until the repair is over.
 */
function rebuiltShareReader({ script, stage: { periods } }: Ending, period: Period): (node: Node) => number {
  const index = periods.indexOf(period);
  const next = periods[index + 1];
  if (next === undefined) return () => (settingAgainstRepair(period.settings) ? 0 : 1);
  const members = new Set(period.members);
  return remembered((node: Node) => {
    if (!members.has(node)) return 1;
    const store = script.described.stores.findIndex((one) => one.node.id === node.id);
    const lastUp = periods.findLastIndex(({ serving }, at) => at < index && serving.includes(node));
    const held = periods[lastUp + 1]?.peers[store] ?? 0;
    return held === 0 ? 1 : Math.max(0, 1 - (next.peers[store] ?? 0) / held);
  });
}

/** The margin, as a fraction of a disk, by which one disk may be fuller than the average by chance. */
const fillMargin = 0.02;

/** Returns the peak fill of all serving stores together, and of the fullest disk if that is clearly higher. */
function diskSpacePeaks({ described, script, stage, curve, failures }: Ending): LoadResult[] {
  if (described.data.isAssumed) return [];
  const indexByStore = new Map(described.stores.map((store, storeIndex) => [store, storeIndex]));
  const moments = curve.map(({ tMs, usedBytes }) => ({
    tMs,
    usedBytes,
    serving: stage.periods.findLast((period) => period.tMs <= tMs)?.serving ?? [],
  }));
  // A disk that the scenario fills is the failure itself, not an effect, so it is left out.
  const filledByScenario = new Set(
    nodesIn(failures.flatMap(({ how, domains }) => (how.kind === 'fullDisk' ? domains : []))),
  );
  const fillReaderOf = remembered(fillOf);
  const setOf = remembered((nodes: readonly Node[]) => new Set(nodes));
  return (['tikv', 'tiflash'] as const).flatMap((scope) => {
    const storesAmong = remembered((nodes: readonly Node[]) =>
      stage
        .storesOf(nodes.filter(({ role }) => role === scope))
        .flatMap(({ storeIndex }) => described.stores[storeIndex] ?? []),
    );
    const shareOf = (stores: readonly DescribedStore[], usedBytes: readonly number[]) =>
      fillReaderOf(stores)((store) => usedBytes[indexByStore.get(store) ?? -1] ?? 0);
    // The used bytes of each store's disk at the start. `otherBytes` is what the disk holds besides the stores' data.
    const atStart = stage.before.map(
      ({ usedBytes }, storeIndex) => usedBytes + (stage.world.space.otherBytes[storeIndex] ?? 0),
    );
    const [overall] = peakOf(
      { scope, resource: 'disk-space' },
      shareOf(storesAmong(script.start.nodes), atStart),
      moments.map(({ tMs, serving, usedBytes }) => ({
        tMs,
        share: shareOf(storesAmong(serving), usedBytes),
      })),
    );
    if (overall === undefined) return [];
    const disks = groupBy(
      described.stores.filter(({ node }) => node.role === scope && !filledByScenario.has(node)),
      ({ disk }) => disk,
    );
    // Find the disk with the highest peak. A disk counts only at the moments when one of its stores serves.
    const fullest = [...disks.values()]
      .flatMap((stores) => {
        const serves = (nodes: readonly Node[]) => stores.some(({ node }) => setOf(nodes).has(node));
        const diskFill = (usedBytes: readonly number[]) => Math.min(1, shareOf(stores, usedBytes) ?? 0);
        const points = moments
          .filter(({ serving }) => serves(serving))
          .map(({ tMs, usedBytes }) => ({ tMs, share: diskFill(usedBytes) }));
        const name = { scope: stores[0].node.id, resource: 'disk-space' } as const;
        return points.length === 0 ? [] : peakOf(name, diskFill(atStart), points);
      })
      .reduce((fullestSoFar, disk) => (disk.peak > fullestSoFar.peak ? disk : fullestSoFar), overall);
    return fullest.peak > overall.peak + fillMargin ? [overall, fullest] : [overall];
  });
}

/** Returns one entry whose peak is the maximum of `before` and the points' shares, or none if `before` is unknown. */
function peakOf(
  name: Pick<LoadResult, 'scope' | 'resource'>,
  before: number | undefined,
  points: readonly { readonly tMs: number; readonly share: number | undefined }[],
): LoadResult[] {
  if (before === undefined) return [];
  let worst = { peak: before, atMs: 0 };
  for (const { tMs, share = 0 } of points) if (share > worst.peak + 1e-9) worst = { peak: share, atMs: tMs };
  return [{ ...name, before, ...worst }];
}

/** Returns a sentence for each resource that becomes busy or overloaded. */
export function loadMessages(load: readonly LoadResult[]): Message[] {
  return load
    .filter(({ peak }) => peak > busyShare)
    .map(({ resource, before, peak, guess, ...name }) =>
      message(guess ? messages.guessed : peak > 1 ? messages.over : messages.high, {
        scope: loadName(name),
        resource: message(resourceNames[resource]),
        before: printShare(before),
        peak: printShare(peak),
      }),
    );
}
