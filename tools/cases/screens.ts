/** Makes the screens of a case, checks them for flaws, and compares them with those that are stored beside it. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatPatch, OMIT_HEADERS, structuredPatch } from 'diff';
import { once } from '#core/base/collections/remembered';
import { commandLine } from '#server/cli/command-line';
import { commands } from '#server/cli/commands';
import type { Outcome } from '../../server/test/cli/in-process';
import { type Case, limitMsOf, type Run, screensFile } from './case';
import { inCopyOf } from './copy';
import { flawsOf, gapFinder } from './flaws';
import type { Product } from './products';
import { readingFlawsOf } from './reading-flaws';
import { ruleFlawsOf } from './rule-flaws';

/** Returns the arguments of a run without `--all` and `--format json`. */
export function firstScreenArgs({ args }: Run): string[] {
  const asksForJson = (at: number) => args[at] === '--format' && args[at + 1] === 'json';
  return args.filter((word, at) => word !== '--all' && !asksForJson(at) && !asksForJson(at - 1));
}

/** Returns a command with its standard error, its standard output and its exit code. Throws if it crashed. */
export function screenOf(args: readonly string[], { code, out, err }: Outcome): string {
  if (code === null) throw new Error(`${commandLine(args)} gave no answer: ${err}`);
  return `$ ${commandLine(args)}\n${err}${out}${code === 0 ? '' : `[exit code ${code}]\n`}`;
}

/** Returns the screens that a case names in `alsoStores`. Throws if the product crashes. */
export async function furtherScreens(folder: string, spec: Case, product: Product): Promise<string[]> {
  const screens: string[] = [];
  // A run may read what an earlier one wrote, so each kind of screen starts from a new copy.
  for (const kind of spec.alsoStores ?? [])
    await inCopyOf(folder, spec, async (cwd) => {
      if (kind === 'editor') {
        const { code, out, err } = await product({ cwd }, limitMsOf({}));
        if (code === null) throw new Error(`The editor gave no answer: ${err}`);
        screens.push(out);
        return;
      }
      for (const run of spec.runs) {
        const flags = kind === 'zh-cn' ? ['--lang', kind] : takesAll(run) ? ['--all'] : [];
        const args = [...firstScreenArgs(run), ...flags];
        screens.push(screenOf(args, await product({ args, cwd }, limitMsOf(run))));
      }
    });
  return screens;
}

function takesAll({ args: [command] }: Run): boolean {
  return commands.some(({ name, flags }) => name === command && flags.some((flag) => flag.name === 'all'));
}

/** The keys of a catalogue are the English templates of all messages. */
const gapsOf = once(() =>
  gapFinder(Object.keys(JSON.parse(readFileSync('core/locales/zh-cn.json', 'utf8')).messages)),
);

/** Returns one line for each flaw of a case's screens, and a diff if they are not the stored ones. */
export function faultsOfScreens(folder: string, screens: readonly string[], rewrites: boolean): string[] {
  const path = join(folder, screensFile);
  const shown = [...new Set(screens)].join('\n');
  if (rewrites) writeFileSync(path, shown);
  const flaws = [...flawsOf(shown), ...gapsOf()(shown), ...readingFlawsOf(shown), ...ruleFlawsOf(shown)];
  return [...flaws.map(({ kind, text }) => `A screen has ${kind}: ${text}`), ...diffOf(path, shown)];
}

function diffOf(path: string, shown: string): string[] {
  if (!existsSync(path)) return [`${screensFile} is missing.`];
  const stored = readFileSync(path, 'utf8');
  if (stored === shown) return [];
  const patch = structuredPatch('', '', stored, shown, '', '', { context: 2 });
  return [`--- ${path}`, '+++ today', ...formatPatch(patch, OMIT_HEADERS).trimEnd().split('\n')];
}
