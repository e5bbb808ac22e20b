import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Build } from '../builds';
import type { Figure } from '../figures';

const folder = 'tools/bench/unequal-disks';

/** The edits of the plan file. Its disks have 1.5 to 4 TB. */
const variants: Record<string, (plan: string) => string> = {
  'equal disks': (plan) => plan.replace(/disk: \d+ GB/g, 'disk: 2750 GB'),
  'unequal disks': (plan) => plan,
  'unequal disks near their limit': (plan) => plan.replace('data: 30000 GB', 'data: 90000 GB'),
};

const commands = [['survive'], ['size'], ['compare', '--edit', 'add 3 tikv']] as const;

/** Measures whole commands on 120 stores in racks of unequal size. Each runs once, because some take long. */
export function measureUnequalDisks(build: Build): Figure[] {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  const elapsedMs = (args: readonly string[]) => {
    const from = performance.now();
    const { status, stderr } = spawnSync(process.execPath, [build.command, ...args, 'topology.yaml'], {
      cwd,
    });
    if (status !== 0 && status !== 1) throw new Error(`${args[0]} gave no answer: ${stderr}`);
    return performance.now() - from;
  };
  try {
    copyFileSync(join(folder, 'topology.yaml'), join(cwd, 'topology.yaml'));
    const plan = readFileSync(join(folder, 'topology.plan.yaml'), 'utf8');
    return commands.flatMap((args) =>
      Object.entries(variants).map(([variant, edit]): Figure => {
        writeFileSync(join(cwd, 'topology.plan.yaml'), edit(plan));
        return { name: `${args[0]}, 120 stores, ${variant}`, unit: 'ms', values: [elapsedMs(args)] };
      }),
    );
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
