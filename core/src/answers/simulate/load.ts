/** What the nodes that are left have to carry, at the worst moment of a play. */

import { type Language, type Message, message, type Template } from '../../base/messages/message';
import { carriedBy, fillOf } from '../../model/description/carried';
import type { Node } from '../../model/description/nodes';
import { busyShare } from '../../model/results/overload';
import { percent } from '../../model/results/percent';
import { resourceNames } from '../../model/results/resource';
import type { LoadResult } from '../../model/results/results';
import { scopeName } from '../../model/sizing/components';
import type { Scene } from '../../simulator/play/stage';
import type { Ending } from './ending';

const said = {
  high: {
    en: '{scope} needs {peak} of its {resource} ({before} before): little is left.',
    'zh-cn': '{scope} 的 {resource} 使用率达 {peak}（此前 {before}）：余量很小。',
  },
  over: {
    en: '{scope} needs {peak} of its {resource} ({before} before): it cannot carry the load.',
    'zh-cn': '{scope} 的 {resource} 使用率达 {peak}（此前 {before}）：无法承载负载。',
  },
} satisfies Record<string, Template>;

/** One entry for each resource of a component whose load is known. */
export function loadOf(ending: Ending, scenes: readonly Scene[] = ending.stage.scenes): LoadResult[] {
  return [...work(ending, scenes), ...diskSpace(ending)];
}

function work({ script: { start } }: Ending, scenes: readonly Scene[]): LoadResult[] {
  return start.load.flatMap((load) =>
    peakOf(
      load,
      carriedBy(load, start.nodes),
      scenes.map(({ tMs, serving }) => ({ tMs, share: carriedBy(load, serving) })),
    ),
  );
}

/** Of the stores that serve at each moment, together. */
function diskSpace({ cluster, script, stage, curve }: Ending): LoadResult[] {
  if (cluster.data.isAssumed) return [];
  const places = new Map(cluster.stores.map((store, place) => [store, place]));
  return (['tikv', 'tiflash'] as const).flatMap((scope) => {
    const shareOf = (nodes: readonly Node[], usedBytes: readonly number[]) => {
      const stores = stage
        .storesOf(nodes.filter(({ role }) => role === scope))
        .flatMap(({ place }) => cluster.stores[place] ?? []);
      return fillOf(stores, (store) => usedBytes[places.get(store) ?? -1] ?? 0);
    };
    const before = shareOf(
      script.start.nodes,
      stage.before.map(({ usedBytes }) => usedBytes),
    );
    const points = curve.map(({ tMs, usedBytes }) => ({
      tMs,
      share: shareOf(stage.scenes.findLast((scene) => scene.tMs <= tMs)?.serving ?? [], usedBytes),
    }));
    return peakOf({ scope, resource: 'disk-space' }, before, points);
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

/** A sentence for each resource that gets busy or overloaded. */
export function loadMessages(load: readonly LoadResult[], language: Language): Message[] {
  return load
    .filter(({ peak }) => peak > busyShare)
    .map(({ scope, resource, before, peak }) =>
      message(peak > 1 ? said.over : said.high, {
        scope: scopeName(scope),
        resource: message(resourceNames[resource]),
        before: percent(before, language),
        peak: percent(peak, language),
      }),
    );
}
