/** This module implements `check --baseline`. A baseline is a file of findings that a project has accepted. */
import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { type Message, message, tr } from '#core/base';
import { type CheckResult, toJson } from '#core/model';
import { type Baseline, baselineOf, readBaseline, withoutBaselineFindings } from '#core/present';
import { decode } from '../../files/decode';
import { errorCodeOrMessage } from '../../files/read-text';
import { type Call, refuse, type UsageRefusal } from '../command';
import { readAtMost } from '../files/bounded';
import { absolutePath } from '../files/location';
import type { InputSet } from '../files/read';
import { writeText } from '../files/write-text';
import { cliMessages } from '../messages';

const baselineWithSet = tr(
  '--write-baseline accepts the findings of the files as they are. Leave out --set.',
);

/** Returns a refusal if `--write-baseline` is given without `--baseline`, or with `--set`. */
export function refuseMisusedBaselineFlags({ flags }: Call): UsageRefusal | undefined {
  if (flags.has('write-baseline') && flags.has('set')) return refuse(message(baselineWithSet));
  const lacksBaselineFlag = flags.has('write-baseline') && !flags.has('baseline');
  return lacksBaselineFlag ? refuse(message(cliMessages.writeBaselineAlone)) : undefined;
}

/** The size limit of a baseline. It is needed because a pipe or a device may never end. */
const maxBaselineBytes = 256 * 2 ** 20;

/** Reads the file of `--baseline`. Returns undefined without that flag, or with `--write-baseline`. */
export async function openBaseline({ flags, terminal }: Call): Promise<Baseline | UsageRefusal | undefined> {
  const path = flags.text('baseline');
  if (path === undefined || flags.has('write-baseline')) return undefined;
  try {
    const bytes = await readAtMost(absolutePath(terminal.cwd, path), maxBaselineBytes);
    return (bytes && readBaseline(decode(bytes))) ?? refuse(message(cliMessages.noBaseline, { path }));
  } catch (error) {
    if (errorCodeOrMessage(error) === 'ENOENT') return refuse(message(cliMessages.noBaseline, { path }));
    return refuse(message(cliMessages.unreadable, { path, reason: errorCodeOrMessage(error) }));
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
  const folder = dirname(absolutePath(terminal.cwd, path));
  const isDeletedFile = (entryPath: string) => !existsSync(resolve(folder, entryPath));
  return withoutBaselineFindings(
    result,
    baseline,
    pathsRelativeTo(folder, input, terminal.cwd),
    isDeletedFile,
  );
}

/** Returns one message for each baseline entry whose findings no longer occur. */
export function staleEntryMessages({ baseline }: CheckResult, { flags }: Call): readonly Message[] {
  const baselinePath = flags.text('baseline') ?? '';
  const stale = baseline?.stale ?? [];
  return stale.map(({ path, code, count }) =>
    message(cliMessages.baselineStale, { baseline: baselinePath, path, code, count }),
  );
}

/** Writes all findings of a result to the baseline file, and returns a confirmation message. */
export async function writeBaseline(
  result: CheckResult,
  input: InputSet,
  { flags, terminal }: Call,
): Promise<Message | UsageRefusal> {
  const path = flags.text('baseline') ?? '';
  const folder = dirname(absolutePath(terminal.cwd, path));
  const baseline = baselineOf(result, pathsRelativeTo(folder, input, terminal.cwd));
  const problem = await writeText(toJson(baseline), path, terminal.cwd);
  if (problem !== undefined) return refuse(problem);
  const findingCount = baseline.findings.reduce((sum, { count }) => sum + count, 0);
  const fileCount = new Set(baseline.findings.map((entry) => entry.path)).size;
  return message(cliMessages.baselineWritten, { path, findings: findingCount, files: fileCount });
}

/** Returns a function that makes paths relative to `folder`, so that a baseline works from any working directory. */
function pathsRelativeTo(folder: string, { absolutePaths }: InputSet, cwd: string): (path: string) => string {
  return (path) => relative(folder, absolutePaths.get(path) ?? absolutePath(cwd, path)).replaceAll('\\', '/');
}
