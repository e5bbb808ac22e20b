/** Computes the load on the remaining nodes at the worst moment of a simulation. */

import { cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { isHardLimit } from '../../model/capacity/hard-limits';
import { byScope, overfullDisks, servingLoad, usualLoad } from '../../model/capacity/serving-load';
import { fillOf } from '../../model/description/fill';
import type { Node } from '../../model/description/nodes';
import type { DescribedStore } from '../../model/description/stores';
import { busyShare } from '../../model/results/overload';
import { resourceNames } from '../../model/results/resource';
import type { LoadResult } from '../../model/results/results';
import { roleOf, scopeName } from '../../model/sizing/components';
import { nodesIn } from '../../simulator/simulation/script/script';
import type { Period } from '../../simulator/simulation/stage';
import type { Ending } from './ending';

const messages = {
  high: tr('{scope} needs {peak} of its {resource} (was {before}) and has little headroom.'),
  over: tr('{scope} needs {peak} of its {resource} (was {before}) and cannot carry the load.'),
};

/** Returns one entry for each resource of a component whose load is known. */
export function loadOf(ending: Ending, periods: readonly Period[] = ending.stage.periods): LoadResult[] {
  const overfull = overfullDisks(ending.script.start).map(({ scope, resource, use }) => ({
    scope,
    resource,
    before: use,
    peak: use,
    atMs: 0,
  }));
  return distinct([...work(ending, periods), ...overfull, ...diskSpace(ending)]);
}

/** Returns the load without disk space, which takes longest to compute. */
export function workLoadOf(ending: Ending, periods: readonly Period[]): LoadResult[] {
  return distinct(work(ending, periods));
}

/** Removes duplicate entries. Components that share a machine report it under the same name. */
function distinct(all: readonly LoadResult[]): LoadResult[] {
  return [...groupBy(all, ({ scope, resource }) => `${scope} ${resource}`).values()].map(([first]) => first);
}

/** Returns one entry for each component's resource, and another for its busiest part if that is busier than the whole. */
function work({ script: { start, cluster }, last }: Ending, periods: readonly Period[]): LoadResult[] {
  const usual = usualLoad(start).filter(isHardLimit);
  if (usual.length === 0) return [];
  const returning = new Set(last.serving);
  const awaySince = new Map<Node, number>();
  const points = periods.map(({ tMs, members, serving }, at) => {
    const up = new Set(serving);
    for (const node of serving) awaySince.delete(node);
    // PD rebuilds no copies of a store that is back before it is marked Down.
    const untilMs = periods[at + 1]?.tMs ?? tMs;
    const away = members.filter(
      (node) =>
        !up.has(node) &&
        returning.has(node) &&
        untilMs - cached(awaySince, node, () => tMs) < start.view.config.schedule.maxStoreDownMs,
    );
    return { tMs, usages: servingLoad(cluster, serving, away) };
  });
  return usual.flatMap((before) => {
    const { component, resource } = before;
    const own = points.flatMap(({ tMs, usages }) =>
      usages
        .filter((one) => one.component === component && one.resource === resource)
        .map((usage) => ({ tMs, usage })),
    );
    const whole = peakOf(
      { scope: roleOf(component), resource },
      byScope(before)[0]?.at,
      own.map(({ tMs, usage }) => ({ tMs, share: byScope(usage)[0]?.at })),
    );
    const { tMs, usage } = own.reduce((a, b) => (b.usage.use > a.usage.use ? b : a), {
      tMs: 0,
      usage: before,
    });
    const isApart = usage.use > Math.max(busyShare, whole[0]?.peak ?? 0) + 1e-9;
    return isApart
      ? [...whole, { scope: usage.scope, resource, before: before.use, peak: usage.use, atMs: tMs }]
      : whole;
  });
}

/** The margin, as a fraction of a disk, by which one disk may be fuller than the average by chance. */
const fullerBy = 0.02;

/** Returns the peak fill of all serving stores together, and of the fullest disk if that is clearly higher. */
function diskSpace({ cluster, script, stage, curve, failures }: Ending): LoadResult[] {
  if (cluster.data.isAssumed) return [];
  const places = new Map(cluster.stores.map((store, place) => [store, place]));
  const moments = curve.map(({ tMs, usedBytes }) => ({
    tMs,
    usedBytes,
    serving: stage.periods.findLast((period) => period.tMs <= tMs)?.serving ?? [],
  }));
  // A disk that the scenario fills is the failure itself, not an effect, so it is left out.
  const filled = new Set(
    nodesIn(failures.flatMap(({ how, domains }) => (how.kind === 'fullDisk' ? domains : []))),
  );
  const setOf = remembered((nodes: readonly Node[]) => new Set(nodes));
  return (['tikv', 'tiflash'] as const).flatMap((scope) => {
    const storesAmong = remembered((nodes: readonly Node[]) =>
      stage
        .storesOf(nodes.filter(({ role }) => role === scope))
        .flatMap(({ place }) => cluster.stores[place] ?? []),
    );
    const shareOf = (stores: readonly DescribedStore[], usedBytes: readonly number[]) =>
      fillOf(stores, (store) => usedBytes[places.get(store) ?? -1] ?? 0);
    const atStart = stage.before.map(
      ({ usedBytes }, place) => usedBytes + (stage.world.otherBytes[place] ?? 0),
    );
    const [whole] = peakOf(
      { scope, resource: 'disk-space' },
      shareOf(storesAmong(script.start.nodes), atStart),
      moments.map(({ tMs, serving, usedBytes }) => ({
        tMs,
        share: shareOf(storesAmong(serving), usedBytes),
      })),
    );
    if (whole === undefined) return [];
    const disks = groupBy(
      cluster.stores.filter(({ node }) => node.role === scope && !filled.has(node)),
      ({ disk }) => disk,
    );
    const fullest = [...disks.values()]
      .flatMap((stores) => {
        const serves = (nodes: readonly Node[]) => stores.some(({ node }) => setOf(nodes).has(node));
        const own = (usedBytes: readonly number[]) => Math.min(1, shareOf(stores, usedBytes) ?? 0);
        const points = moments.flatMap(({ tMs, serving, usedBytes }) =>
          serves(serving) ? [{ tMs, share: own(usedBytes) }] : [],
        );
        const name = { scope: stores[0].node.id, resource: 'disk-space' } as const;
        return points.length === 0 ? [] : peakOf(name, own(atStart), points);
      })
      .reduce((most, one) => (one.peak > most.peak ? one : most), whole);
    return fullest.peak > whole.peak + fullerBy ? [whole, fullest] : [whole];
  });
}

function peakOf(
  { scope, resource }: Pick<LoadResult, 'scope' | 'resource'>,
  before: number | undefined,
  points: readonly { readonly tMs: number; readonly share: number | undefined }[],
): LoadResult[] {
  if (before === undefined) return [];
  let worst = { peak: before, atMs: 0 };
  for (const { tMs, share = 0 } of points) if (share > worst.peak + 1e-9) worst = { peak: share, atMs: tMs };
  return [{ scope, resource, before, ...worst }];
}

/** Returns a sentence for each resource that becomes busy or overloaded. */
export function loadMessages(load: readonly LoadResult[]): Message[] {
  return load
    .filter(({ peak }) => peak > busyShare)
    .map(({ scope, resource, before, peak }) =>
      message(peak > 1 ? messages.over : messages.high, {
        scope: scopeName(scope),
        resource: message(resourceNames[resource]),
        before: printShare(before),
        peak: printShare(peak),
      }),
    );
}
