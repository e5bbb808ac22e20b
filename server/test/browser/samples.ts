import { strict as assert } from 'node:assert';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { CheckResult } from '#core/model/results/check-result';
import type { SurviveResult } from '#core/model/results/results';
import type { InputFile } from '#core/workspace/files';
import { isDumpName, neighboursOf } from '#core/workspace/neighbours';
import { resolvePath } from '#core/workspace/paths';
import { runInThread } from '../cli/command';

/** The samples with one cluster: a folder is what the command line is given. Scenarios and changes are given file by file. */
export const samples = readdirSync('samples', { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !['scenarios', 'changes', 'overlays'].includes(entry.name))
  .map(({ name }) => `samples/${name}`);

const printed = new Map<string, string>();

/** What the command line prints; its exit code says only what it found. The time taken is no part of the answer. */
export function commandLine(command: string, path: string, language: string, ...flags: string[]): string {
  const args = [command, path, '--format', 'json', '--lang', language, ...flags];
  const known = printed.get(args.join(' '));
  if (known !== undefined) return known;
  const { code, out, err } = runInThread({ args, cwd: process.cwd(), env: {} });
  assert.ok(code === 0 || code === 1, err);
  const answer = withoutTime(out);
  printed.set(args.join(' '), answer);
  return answer;
}

export function withoutTime(json: string): string {
  return json.replace(/"ms": [\d.]+/g, '"ms": 0');
}

/** The files that the command line reads in a folder, in its order. */
export function filesIn(folder: string): InputFile[] {
  const { files }: CheckResult = JSON.parse(commandLine('check', folder, 'en'));
  const textOf = (path: string) => ({ path, text: readFileSync(path, 'utf8') });
  const dumps = files
    .flatMap(({ path }) => neighboursOf(path, []).map(({ name }) => resolvePath(path, name)))
    .filter((path) => isDumpName(path) && existsSync(path));
  return [
    ...files.map(({ path }) => textOf(path)),
    ...[...new Set(dumps)].map((path) => ({ ...textOf(path), companion: true, state: true }) as const),
  ];
}

/** A failure of a sample to be played: the first domain that `survive` names, else the one that all our samples have. */
export function failureOf(folder: string): string {
  const { levels }: SurviveResult = JSON.parse(commandLine('survive', folder, 'en'));
  return levels[0]?.failures[0]?.domains[0] ?? 'zone=z1';
}
