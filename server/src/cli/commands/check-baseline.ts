/** This module implements `check --baseline`. A baseline is a file of findings that a project has accepted. */
import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { type Message, message } from '#core/base';
import { type CheckResult, toJson } from '#core/model';
import { type Baseline, baselineOf, readBaseline, withoutKnown } from '#core/present';
import { reasonOf } from '../../files/read-text';
import { type Call, type Refusal, refuse } from '../command';
import { readAtMost } from '../files/bounded';
import type { InputSet } from '../files/read';
import { writeText } from '../files/write-text';
import { words } from '../messages';

/** Returns a refusal if `--write-baseline` is given without `--baseline`. */
export function refuseBaseline({ flags }: Call): Refusal | undefined {
  const alone = flags.has('write-baseline') && !flags.has('baseline');
  return alone ? refuse(message(words.writeBaselineAlone)) : undefined;
}

/** The size limit of a baseline. It is needed because a pipe or a device may never end. */
const baselineBytesMost = 256 * 2 ** 20;

/** Reads the file of `--baseline`. Returns undefined without that flag, or with `--write-baseline`. */
export async function openBaseline({ flags, terminal }: Call): Promise<Baseline | Refusal | undefined> {
  const path = flags.text('baseline');
  if (path === undefined || flags.has('write-baseline')) return undefined;
  try {
    const bytes = await readAtMost(resolve(terminal.cwd, path), baselineBytesMost);
    return (bytes && readBaseline(bytes.toString())) ?? refuse(message(words.noBaseline, { path }));
  } catch (error) {
    if (reasonOf(error) === 'ENOENT') return refuse(message(words.noBaseline, { path }));
    return refuse(message(words.unreadable, { path, reason: reasonOf(error) }));
  }
}

/** Returns the result without the findings that the baseline accepts. */
export function withoutAccepted(
  baseline: Baseline | undefined,
  result: CheckResult,
  input: InputSet,
  { flags, terminal }: Call,
): CheckResult {
  const path = flags.text('baseline');
  if (baseline === undefined || path === undefined) return result;
  const folder = dirname(resolve(terminal.cwd, path));
  const isGone = (entry: string) => !existsSync(resolve(folder, entry));
  return withoutKnown(result, baseline, within(folder, input, terminal.cwd), isGone);
}

/** Returns one message for each baseline entry whose findings no longer occur. */
export function staleEntries({ baseline }: CheckResult, { flags }: Call): readonly Message[] {
  const file = flags.text('baseline') ?? '';
  const stale = baseline?.stale ?? [];
  return stale.map(({ path, code, count }) =>
    message(words.baselineStale, { baseline: file, path, code, count }),
  );
}

/** Writes all findings of a result to the baseline file, and returns a confirmation message. */
export async function writeBaseline(
  result: CheckResult,
  input: InputSet,
  { flags, terminal }: Call,
): Promise<Message | Refusal> {
  const path = flags.text('baseline') ?? '';
  const folder = dirname(resolve(terminal.cwd, path));
  const baseline = baselineOf(result, within(folder, input, terminal.cwd));
  const problem = await writeText(toJson(baseline), path, terminal.cwd);
  if (problem !== undefined) return refuse(problem);
  const findings = baseline.findings.reduce((sum, { count }) => sum + count, 0);
  const files = new Set(baseline.findings.map((entry) => entry.path)).size;
  return message(words.baselineWritten, { path, findings, files });
}

/** Returns a function that makes paths relative to `folder`, so that a baseline works from any working directory. */
function within(folder: string, { locations }: InputSet, cwd: string): (path: string) => string {
  return (path) => relative(folder, locations.get(path) ?? resolve(cwd, path)).replaceAll('\\', '/');
}
