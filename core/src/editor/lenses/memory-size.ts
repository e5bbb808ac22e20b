/** Words the size of the memory for a lens, where no share of it is known. */

import { tr } from '../../base/messages/message';
import { printHardwareBytes } from '../../base/units/print';
import { hardwareKeyOf } from '../../generate/plan/hardware';
import type { Instance } from '../../input/cluster/cluster';
import { isOnOneMachine } from '../../input/formats/plan/trial-cluster';
import type { MemoryBudget } from '../../model/sizing/memory/machines';
import type { LensContext, LensFigure } from './figure';

const titles = {
  stated: tr('{bytes} of memory'),
  shared: tr('{bytes} of shared memory'),
  requested: tr('{bytes} of memory requested'),
  needed: tr('Needs {bytes} of memory'),
  advised: tr('{bytes} of memory advised'),
  ask: tr('Enter memory…'),
};

/** The memory of one process, and where its size comes from. */
interface MemorySize {
  readonly source: 'stated' | 'requested' | 'advised';
  readonly bytes: number | undefined;
  readonly isShared: boolean;
  /** True if a default is no advice, because each process on the machine assumes that it is alone. */
  readonly mustBeAsked: boolean;
  readonly process: MemoryBudget['processes'][number] | undefined;
}

/** Returns the memory of the first of these nodes in a budget. */
export function memorySizeOf(
  { described }: LensContext,
  budget: MemoryBudget,
  nodes: readonly Instance[],
): MemorySize {
  const process = budget.processes.find(({ instance }) => nodes.some(({ id }) => id === instance.id));
  const statedBytes = process?.capBytes ?? budget.totalBytes;
  const requestedBytes = process?.instance.resources.requestedMemoryBytes?.value;
  const source = statedBytes ? 'stated' : requestedBytes ? 'requested' : 'advised';
  const isShared = process?.capBytes === undefined && budget.instances.length > 1;
  return {
    source,
    bytes: statedBytes ?? requestedBytes ?? budget.advisedBytes,
    isShared,
    mustBeAsked: source === 'advised' && isShared && !isOnOneMachine(described.source.cluster),
    process,
  };
}

/** Returns the titles with the size that is stated, requested or advised. Unless it is stated, a click asks for it. */
export function memorySizeTitles(
  context: LensContext,
  budget: MemoryBudget,
  nodes: readonly Instance[],
): Pick<LensFigure, 'titles' | 'asks'> {
  const { described, format } = context;
  const { source, bytes, isShared, mustBeAsked, process } = memorySizeOf(context, budget, nodes);
  const stated = isShared ? [titles.shared, titles.stated] : [titles.stated];
  const advised = [budget.isAdvisedByNeed ? titles.needed : titles.advised, titles.ask];
  const templates = { stated, requested: [titles.requested, titles.stated], advised }[source];
  return {
    titles:
      !bytes || mustBeAsked
        ? [format(titles.ask)]
        : templates.map((title) => format(title, { bytes: printHardwareBytes(bytes) })),
    asks:
      source === 'stated'
        ? undefined
        : hardwareKeyOf(described.source.cluster, process?.instance.id ?? '', 'memory'),
  };
}
