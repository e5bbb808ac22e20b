import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { type Case, caseFile, readCase } from './case';
import type { Command } from './commands';
import { generators } from './generators';
import { missesOf } from './judge';

const env = { PATH: process.env.PATH, NO_COLOR: '1', LC_ALL: 'C.UTF-8' };
const usualSeconds = 60;
const shownCharacters = 400;

/** Runs a case in a copy of its folder. Returns the lines that explain its failure, and none if it passes. */
export async function runCase(folder: string, command: Command): Promise<string[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-case-'));
  try {
    const spec = readCase(folder);
    writeInputs(spec, folder, cwd);
    const lines: string[] = [];
    for (const run of spec.runs) {
      const args = run.text ? run.args : [...run.args, '--format', 'json'];
      const outcome = await command({ args, cwd, env }, 1000 * (run.seconds ?? usualSeconds));
      const misses = missesOf(run, outcome, (path, line) => linesOf(resolve(cwd, path))[line] ?? '');
      if (misses.length > 0) lines.push(`regionwise ${args.join(' ')}`);
      for (const { wanted, got } of misses)
        lines.push(`  wanted ${wanted}`, `  got    ${got.trim().slice(0, shownCharacters)}`);
    }
    return lines.length === 0 ? [] : [spec.asks, ...lines, `because: ${spec.because}`];
  } catch (error) {
    return [String(error)];
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

function writeInputs({ generate = {} }: Case, folder: string, cwd: string): void {
  cpSync(folder, cwd, { recursive: true, filter: (path) => basename(path) !== caseFile });
  for (const [path, name] of Object.entries(generate)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), generators[name]());
  }
}

function linesOf(path: string): string[] {
  return statSync(path, { throwIfNoEntry: false })?.isFile() ? readFileSync(path, 'utf8').split('\n') : [];
}
