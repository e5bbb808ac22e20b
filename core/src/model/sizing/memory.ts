/** The memory that the processes of a machine may take, with what TiKV's peers cost as the data grows. */
import type { Sheet } from '../../engines/formula/sheet';
import type { Growing } from './growing';
import { sum } from './intervals';
import type { MachineMemory, ProcessMemory } from './process-memory';

export interface MemoryUse {
  readonly scope: string;
  /** Share of the machine's memory after some months. */
  readonly use: (month: number) => number;
  /** What caches and memtables leave for the peers of one store, bytes. */
  readonly leftForPeers: number;
}

/** The machine whose processes may take most of its memory. A TiDB or TiFlash that is alone keeps within it. */
export function fullestMemory(
  machines: readonly MachineMemory[],
  sheet: Sheet,
  growing: Growing,
): MemoryUse | undefined {
  const peers = sheet.value('memory_peers')?.mid ?? 0;
  const kinds = new Map<string, MemoryUse>();
  for (const { machine, processes, memoryBytes } of machines) {
    const stores = processes.filter(({ instance }) => instance.role === 'tikv');
    const memory =
      memoryBytes ?? sum(processes.map(({ instance }) => instance.resources.memoryBytes?.value ?? 0));
    if (memory <= 0 || (stores.length === 0 && processes.length < 2)) continue;
    const taken = bytesOf(processes);
    const kind = `${memory} ${taken} ${stores.length}`;
    if (kinds.has(kind)) continue;
    kinds.set(kind, {
      scope: processes.length === 1 ? (processes[0]?.instance.id ?? machine) : `machine=${machine}`,
      use: (month) => (taken + stores.length * peers * growing.data(month, 'mid')) / memory,
      // What the neighbours may take is mended by their limits, not by more stores.
      leftForPeers: (memory - bytesOf(stores)) / stores.length,
    });
  }
  const all = [...kinds.values()].sort((a, b) => b.use(0) - a.use(0));
  const [worst] = all;
  if (worst === undefined) return undefined;
  return {
    scope: all.length === 1 && !worst.scope.startsWith('machine=') ? 'tikv' : worst.scope,
    use: worst.use,
    leftForPeers: Math.min(...all.map(({ leftForPeers }) => leftForPeers)),
  };
}

function bytesOf(processes: readonly ProcessMemory[]): number {
  return sum(processes.map(({ bytes }) => bytes));
}
