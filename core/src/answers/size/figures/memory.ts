/** The printed figures of what each process may take, and the processes of a shared machine together. */

import { sum } from '../../../base/collections/sum';
import type { Template } from '../../../base/messages/message';
import { exactly } from '../../../base/units/quantity';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import { machineMemories } from '../../../model/sizing/memory/process-memory';
import { computed, type FigureContext, figure } from './figure';

const titles = {
  process: { en: 'Memory that the process may take', 'zh-cn': '进程最多可占用的内存' },
  use: { en: 'Processes against the machine’s memory', 'zh-cn': '各进程占整机内存的比例' },
} as const satisfies Readonly<Record<string, Template>>;

export function processFigures(context: FigureContext): Figure[] {
  return machineMemories(context.subject.cluster).flatMap(({ machine, memoryBytes, processes }) => {
    const each = processes.map(({ instance, bytes, parts }) =>
      figure(
        context,
        'memory.process',
        instance.id,
        computed(
          context,
          `${instance.role}_process_memory`,
          titles.process,
          exactly(bytes),
          'B',
          parts,
          sources.topology,
        ),
      ),
    );
    if (each.length < 2 || memoryBytes === undefined) return each;
    const share = exactly(sum(processes.map(({ bytes }) => bytes)) / memoryBytes);
    const children = each.map(({ derivation }) => derivation);
    const use = computed(
      context,
      'machine_memory_use',
      titles.use,
      share,
      'share',
      'sum / machine_memory',
      sources.plan,
      children,
    );
    return [...each, figure(context, 'memory.machineUse', `machine=${machine}`, use)];
  });
}
