/** Runs one acceptance case: it judges the expectations, and checks the screens. */
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Outcome } from '../../server/test/cli/in-process';
import { type Case, limitMsOf, type Run, readCase } from './case';
import { inCopyOf } from './copy';
import { missesOf } from './judge';
import type { Product } from './products';
import { faultsOfScreens, firstScreenArgs, furtherScreens, screenOf } from './screens';

export type ScreensUse = 'compare' | 'rewrite' | 'ignore';

const shownCharacters = 400;

/** These commands print their text and their JSON from the same result. `survive` and `design` compute less for the text. */
const haveOneResult = ['change', 'compare', 'import', 'maintenance', 'network', 'simulate', 'size', 'why'];

/** Returns the lines that explain the failure of a case, and none if it passes. */
export async function runCase(folder: string, product: Product, use: ScreensUse): Promise<string[]> {
  try {
    const spec = readCase(folder);
    const misses: string[] = [];
    const screens: string[] = [];
    await inCopyOf(folder, spec, async (cwd) => {
      for (const run of spec.runs) {
        const { judged, shown } = await outcomesOf(run, cwd, product, use !== 'ignore');
        misses.push(...missLines(run, judged, cwd));
        if (shown) screens.push(screenOf(firstScreenArgs(run), shown));
      }
    });
    const lines = explained(spec, misses);
    if (use === 'ignore') return lines;
    screens.push(...(await furtherScreens(folder, spec, product)));
    return [...lines, ...faultsOfScreens(folder, screens, use === 'rewrite')];
  } catch (error) {
    return [String(error)];
  }
}

/** Returns the outcome that the expectations judge, and that of the first screen. One run gives both where it can. */
async function outcomesOf(
  run: Run,
  cwd: string,
  product: Product,
  wantsScreen: boolean,
): Promise<{ readonly judged: Outcome; readonly shown?: Outcome }> {
  const [args, limitMs] = [firstScreenArgs(run), limitMsOf(run)];
  const runJudged = () => product({ args: judgedArgs(run), cwd }, limitMs);
  if (!wantsScreen) return { judged: await runJudged() };
  const needsOneRun = run.text
    ? args.length === run.args.length
    : haveOneResult.includes(args[0] ?? '') && !args.includes('--brief');
  if (!needsOneRun) {
    // The command may write files, which the judged run must not find there.
    const shown = await inCopyOf(cwd, {}, (copy) => product({ args, cwd: copy }, limitMs));
    return { shown, judged: await runJudged() };
  }
  const shown = await product({ args, cwd, wantsJson: !run.text }, limitMs);
  return { shown, judged: run.text ? shown : { ...shown, out: shown.json ?? '' } };
}

function judgedArgs({ args, text }: Run): readonly string[] {
  return text ? args : [...args, '--format', 'json'];
}

function missLines(run: Run, outcome: Outcome, cwd: string): string[] {
  const misses = missesOf(run, outcome, (path, line) => linesOf(resolve(cwd, path))[line] ?? '');
  return misses.flatMap(({ wanted, got }, at) => [
    ...(at === 0 ? [`regionwise ${judgedArgs(run).join(' ')}`] : []),
    `  wanted ${wanted}`,
    `  got    ${got.trim().slice(0, shownCharacters)}`,
  ]);
}

function explained({ asks, because }: Case, misses: readonly string[]): string[] {
  return misses.length === 0 ? [] : [asks, ...misses, `because: ${because}`];
}

function linesOf(path: string): string[] {
  return statSync(path, { throwIfNoEntry: false })?.isFile() ? readFileSync(path, 'utf8').split('\n') : [];
}
