import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Build } from './builds';
import type { Figure } from './figures';
import { topology } from './topologies';

const runs = 3;

const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }\n';

/** A measured load splits the waves, so that many more stops are judged. */
const plans = [
  ['no plan file', ''],
  [
    'TiDB at 70 % CPU',
    `${hardware}workload: { data: 20 TB, qps: 100k }\nobserved: { tidbCpu: 70 %, tikvCpu: 30 % }\n`,
  ],
] as const;

/** `regionwise maintenance` for all machines in three zones, from the start of the process to its end. */
export function measureMaintenance(build: Build): Figure[] {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  const timeOf = (command: string, stores: number) => {
    const from = performance.now();
    const { stdout, stderr } = spawnSync(process.execPath, [build.command, command, `${stores}.yaml`], {
      cwd,
    });
    if (stdout.length === 0) throw new Error(`${command} gave no answer: ${stderr}`);
    return performance.now() - from;
  };
  try {
    return plans.flatMap(([name, plan]): Figure[] => {
      for (const stores of [150, 1500]) {
        writeFileSync(join(cwd, `${stores}.yaml`), topology({ pd: 3, tidb: stores / 5, tikv: stores }, -1));
        if (plan !== '') writeFileSync(join(cwd, `${stores}.plan.yaml`), plan);
      }
      // The first round writes the code caches.
      const rounds = Array.from({ length: runs + 1 }, () => ({
        small: timeOf('maintenance', 150),
        survive: timeOf('survive', 150),
        large: timeOf('maintenance', 1500),
      })).slice(1);
      return [
        { name: `maintenance, 150 stores, ${name}`, unit: 'ms', values: rounds.map(({ small }) => small) },
        {
          name: `the same over survive, ${name}`,
          unit: '×',
          values: rounds.map(({ small, survive }) => small / survive),
        },
        {
          name: `1,500 stores over 150, ${name}`,
          unit: '×',
          values: rounds.map(({ small, large }) => large / small),
        },
      ];
    });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
