import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Build, dropCodeCache } from './builds';
import type { Figure } from './figures';
import type { BenchFiles } from './files';
import { planted } from './topologies';

const runs = 5;

/** `regionwise check` of a file of 50 lines, from the start of the process to its end. */
export function measureCheck({ name, small }: BenchFiles, build: Build): Figure[] {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  const checkMs = () => {
    const from = performance.now();
    const { stdout, stderr } = spawnSync(process.execPath, [build.command, 'check', 'topology.yaml'], {
      cwd,
    });
    if (!stdout.includes(planted)) throw new Error(`check did not find the mistake: ${stderr}`);
    return performance.now() - from;
  };
  try {
    writeFileSync(join(cwd, 'topology.yaml'), small);
    dropCodeCache(build, 'check');
    const firstMs = checkMs();
    return [
      { name: `check, 50 lines, ${name}`, unit: 'ms', values: Array.from({ length: runs }, checkMs) },
      { name: `the first check after an install, ${name}`, unit: 'ms', values: [firstMs] },
    ];
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
