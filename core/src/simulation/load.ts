/** What the nodes that are left have to carry, at the worst moment of a play. */
import { type Language, type Message, message, type Template } from '../messages/message';
import { percent } from '../report/percent';
import { resourceNames } from '../report/resource';
import type { LoadResult } from '../report/results';
import { scopeName } from '../sizing/components';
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

const busyShare = 0.8;

export function loadOf(ending: Ending): LoadResult[] {
  return diskSpace(ending);
}

/** Of the stores that serve at each moment, together. */
function diskSpace({ cluster, script, stage, curve }: Ending): LoadResult[] {
  if (cluster.data.isAssumed) return [];
  return (['tikv', 'tiflash'] as const).flatMap((scope): LoadResult[] => {
    const shareOf = (nodes: Ending['last']['serving'], usedBytes: readonly number[]) => {
      const disks = new Map<number, number>();
      let used = 0;
      for (const { node, place } of stage.storesOf(nodes)) {
        const described = cluster.stores[place];
        // Write Nodes keep their data in S3.
        if (
          described === undefined ||
          node.role !== scope ||
          node.tiflashMode === 'write' ||
          described.store.capacityBytes === 0
        )
          continue;
        disks.set(described.disk, described.store.capacityBytes);
        used += usedBytes[place] ?? 0;
      }
      return used / [...disks.values()].reduce((sum, bytes) => sum + bytes, 0);
    };
    const before = shareOf(
      script.start.nodes,
      stage.before.map(({ usedBytes }) => usedBytes),
    );
    let worst = { peak: before, atMs: 0 };
    for (const { tMs, usedBytes } of curve) {
      const share = shareOf(stage.scenes.findLast((scene) => scene.tMs <= tMs)?.serving ?? [], usedBytes);
      if (share > worst.peak + 1e-9) worst = { peak: share, atMs: tMs };
    }
    return Number.isFinite(before) ? [{ scope, resource: 'disk-space', before, ...worst }] : [];
  });
}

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
