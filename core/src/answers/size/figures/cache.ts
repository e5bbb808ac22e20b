/** What TiKV's block caches take of the memory. */

import { cached } from '../../../base/collections/maps';
import { tr } from '../../../base/messages/message';
import { exactly } from '../../../base/units/quantity';
import type { Derivation } from '../../../engines/formula/derivation';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import type { BlockCache, MachineCaches } from '../../../model/sizing/memory/block-cache';
import { idleNeeds } from '../../../model/sizing/memory/process-needs';
import { computed, type FigureContext, figure } from './figure';

const titles = {
  machineCache: tr('Block caches of the machine'),
  cacheUse: tr('Block caches against memory'),
  memory: tr('Memory of the machine'),
};

/** A thousand stores share a few derivations. */
export function cacheFigures(context: FigureContext, machines: readonly MachineCaches[]): Figure[] {
  const known = new Map<Sheet | undefined, Derivation | undefined>();
  const derivationOf = (cache: BlockCache) =>
    cached(known, sheetOf(context, cache), (sheet) => sheet?.derivation('block_cache', context.language));
  return machines.flatMap(({ machine, caches, memoryBytes }) => {
    const each = caches.flatMap((cache) => {
      const derivation = derivationOf(cache);
      return derivation === undefined ? [] : [{ id: cache.instance.id, derivation }];
    });
    const figures = each.map(({ id, derivation }) => figure(context, 'memory.blockCache', id, derivation));
    if (each.length < 2 || each.length < caches.length) return figures;
    return [
      ...figures,
      ...machineFigures(
        context,
        machine,
        each.map(({ derivation }) => derivation),
        memoryBytes,
      ),
    ];
  });
}

function sheetOf({ subject: { cluster, plan } }: FigureContext, { instance }: BlockCache): Sheet | undefined {
  return idleNeeds(cluster, plan).get(instance)?.sheet;
}

function machineFigures(
  context: FigureContext,
  machine: string,
  caches: readonly Derivation[],
  memoryBytes: number | undefined,
): Figure[] {
  const scope = `machine=${machine}`;
  const sum = exactly(caches.reduce((total, { mid }) => total + mid, 0));
  const all = computed(
    context,
    'machine_block_cache',
    titles.machineCache,
    sum,
    'B',
    'sum',
    sources.topology,
    caches,
  );
  const figures = [figure(context, 'memory.blockCache', scope, all)];
  if (memoryBytes === undefined) return figures;
  const memory = computed(
    context,
    'machine_memory',
    titles.memory,
    exactly(memoryBytes),
    'B',
    '',
    sources.plan,
  );
  const use = computed(
    context,
    'block_cache_use',
    titles.cacheUse,
    exactly(sum.mid / memoryBytes),
    'share',
    'machine_block_cache / machine_memory',
    sources.topology,
    [all, memory],
  );
  return [...figures, figure(context, 'memory.blockCacheUse', scope, use)];
}
