/** Builds the memory lens of nodes whose load is unknown: the size that is stated, requested or needed. */

import { littleMemoryOf } from '../../answers/size/memory/little-memory';
import { tr } from '../../base/messages/message';
import { naturalByteFamily, printBytes, printHardwareBytes, printShare } from '../../base/units/print';
import { hardwareKeyOf } from '../../generate/plan/hardware';
import type { Instance } from '../../input/cluster/cluster';
import { isOnOneMachine } from '../../input/formats/plan/trial-cluster';
import { sources } from '../../model/sizing/assumptions';
import { givenValue } from '../../model/sizing/given';
import { withoutUnitOf } from '../../present/summaries/size/budgets';
import { memoryRowSections, worstBudget } from './budgets';
import type { LensContext, LensFigure } from './figure';
import { withMemoryAdvice } from './memory-advice';

const titles = {
  stated: tr('Memory: {bytes}'),
  shared: tr('Memory: {bytes} shared'),
  requested: tr('Memory: {bytes} requested'),
  needed: tr('Needs {bytes} of memory'),
  recommended: tr('Memory: {bytes} recommended'),
  recommendedShort: tr('Memory: {bytes} advised'),
  limit: tr('{memory}, limit {bytes}'),
  cache: tr('{memory}, cache {bytes}'),
  ask: tr('Memory: how much has each machine?'),
  askShort: tr('Enter the memory…'),
};

const sentences = {
  unknown: tr('No file gives the memory of {scope}.'),
  advised: tr(
    'The size is the sum of what TiDB’s documentation recommends for its processes, or more if their caches need it.',
  ),
  shared: tr(
    'Its processes share it, and each assumes that it is alone. Enter the size to get settings that fit.',
  ),
  requested: tr('The Pod has no memory limit, so its defaults follow the memory of its Kubernetes Node.'),
  cache: tr('The block cache takes {total} × {share} = {bytes}.'),
  limit: tr('The process limits itself to {total} × {share} = {bytes}.'),
};

/** Returns the lens of the tightest machine or Pod among these nodes. A shared machine of unknown size asks for it. */
export function idleMemoryFigures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { described, format } = context;
  const budget = worstBudget(described, 'memory', nodes);
  const own = budget?.processes.find(({ instance }) => nodes.some(({ id }) => id === instance.id));
  if (budget === undefined || own === undefined) return [];
  const { instance, needs, capBytes } = own;
  const statedBytes = capBytes ?? budget.totalBytes ?? undefined;
  const requestedBytes = instance.resources.requestedMemoryBytes?.value;
  const totalBytes = statedBytes ?? requestedBytes ?? budget.advisedBytes;
  const isShared = capBytes === undefined && budget.instances.length > 1;
  const source = statedBytes ? 'stated' : requestedBytes ? 'requested' : 'advised';
  const asks = statedBytes ? undefined : hardwareKeyOf(described.source.cluster, instance.id, 'memory');
  const unknown = format(sentences.unknown, { scope: budget.scope });
  if (source === 'advised' && isShared && !isOnOneMachine(described.source.cluster))
    return [
      {
        about: 'memory',
        titles: [format(titles.ask), format(titles.askShort)],
        asks,
        explain: () => [unknown, format(sentences.shared)],
      },
    ];
  if (!totalBytes) return [];

  // The defaults are shares of the memory that a process sees. On a shared machine they are no advice.
  const sheet =
    source === 'advised' && !isShared
      ? needs.sheet.with([['memory_seen', givenValue(totalBytes, sources.assumption)]])
      : needs.sheet;
  const cacheBytes = instance.role === 'tikv' ? sheet.value('block_cache')?.mid : undefined;
  const limitBytes = needs.limitFormula === undefined ? undefined : sheet.value(needs.limitFormula)?.mid;
  const [total, family] = [printHardwareBytes(totalBytes), naturalByteFamily(totalBytes)];
  const template = {
    stated: isShared ? titles.shared : titles.stated,
    requested: titles.requested,
    advised: budget.isAdvisedByNeed ? titles.needed : titles.recommended,
  }[source];
  const memory = format(template, { bytes: total });
  const title =
    limitBytes && source === 'stated' && instance.role !== 'tikv' && !littleMemoryOf(nodes)
      ? format(titles.limit, { memory, bytes: withoutUnitOf(total, printBytes(limitBytes, family, 'rough')) })
      : cacheBytes && !littleMemoryOf(nodes)
        ? format(titles.cache, {
            memory,
            bytes: withoutUnitOf(total, printBytes(cacheBytes, family, 'rough')),
          })
        : memory;
  const shortest =
    source === 'advised' && !budget.isAdvisedByNeed
      ? [format(titles.recommendedShort, { bytes: total })]
      : [];
  const productOf = (bytes: number) => ({
    total,
    share: printShare(bytes / totalBytes),
    bytes: printBytes(bytes, family),
  });
  const explain = () => [
    ...{
      stated: [],
      requested: [format(sentences.requested)],
      advised: [unknown, format(sentences.advised)],
    }[source],
    ...(cacheBytes ? [format(sentences.cache, productOf(cacheBytes))] : []),
    ...(limitBytes ? [format(sentences.limit, productOf(limitBytes))] : []),
  ];
  return [
    withMemoryAdvice(
      {
        about: 'memory',
        titles: [...new Set([title, memory, ...shortest])],
        asks,
        explain,
        reasons: () => memoryRowSections(context, budget),
      },
      context,
      nodes,
    ),
  ];
}
