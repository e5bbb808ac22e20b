import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Build } from './builds';
import type { Figure } from './figures';
import { topology } from './topologies';

const runs = 5;

const workload = `workload: { data: 20 TB, qps: 100k, zone: z1 }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
`;

/** With zones that are far apart, `network` also tries its advice and sizes the result. */
const plans = [
  ['zones 1 ms apart', workload],
  ['zones 30 ms apart', `${workload}network: { zone: 30 ms }\n`],
] as const;

/** `regionwise network` on 150 stores in three zones, from the start of the process to its end, beside `check`. */
export function measureNetwork(build: Build): Figure[] {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  const timeOf = (command: string) => {
    const from = performance.now();
    const { stdout, stderr } = spawnSync(process.execPath, [build.command, command, '.'], { cwd });
    if (stdout.length === 0) throw new Error(`${command} gave no answer: ${stderr}`);
    return performance.now() - from;
  };
  try {
    writeFileSync(join(cwd, 'topology.yaml'), topology({ pd: 3, tidb: 30, tikv: 150 }, -1));
    return plans.flatMap(([name, plan]): Figure[] => {
      writeFileSync(join(cwd, 'topology.plan.yaml'), plan);
      // The first pair writes the code caches.
      const pairs = Array.from(
        { length: runs + 1 },
        () => [timeOf('network'), timeOf('check')] as const,
      ).slice(1);
      return [
        { name: `network, 150 stores, ${name}`, unit: 'ms', values: pairs.map(([ms]) => ms) },
        {
          name: `the same over check, ${name}`,
          unit: '×',
          values: pairs.map(([ms, checkMs]) => ms / checkMs),
        },
      ];
    });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
