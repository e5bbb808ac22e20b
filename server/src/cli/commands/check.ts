import { type Language, type Message, message, render, type Severity, tr } from '#core/base';
import { check as checkFiles } from '#core/index';
import { atLeast, type CheckResult, type FindingResult } from '#core/model';
import { type InputFile, type SettingsByPath, settingsAmong, settled } from '#core/workspace';
import { clusterVersion } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readWithState } from '../files/input';
import type { InputSet } from '../files/read';
import {
  baselineFlag,
  clusterVersionFlag,
  dryRunFlag,
  failOnFlag,
  fixFlag,
  formatFlag,
  outputFlag,
  stateFlag,
  stdinFilenameFlag,
  writeBaselineFlag,
} from '../flags';
import { words } from '../messages';
import { checkFormats } from '../output/check';
import { deliver, destinations } from '../output/deliver';
import { printWarnings } from '../output/warnings';
import { openBaseline, refuseBaseline, staleEntries, withoutAccepted, writeBaseline } from './check-baseline';
import { type Fixing, fix, refuseFix } from './check-fix';

/** `regionwise check` reports the mistakes in topologies, plans and scenarios. */
export const check: Command = {
  name: 'check',
  operands: 'PATH…',
  about: tr('find mistakes in topology files and Kubernetes manifests'),
  examples: [
    {
      line: 'regionwise check topology.yaml',
      about: tr('one file, with its plan and base next to it'),
    },
    {
      line: 'regionwise check . --format sarif',
      about: tr('all files of a repository, for a code scanner'),
    },
    {
      line: 'regionwise check . --fix --dry-run',
      about: tr('what the safe fixes would change'),
    },
    {
      line: 'regionwise check . --output sarif=out.sarif --output markdown=summary.md',
      about: tr('print text, and also write two files'),
    },
    {
      line: 'regionwise check . --baseline .regionwise-baseline.json --write-baseline',
      about: tr('accept all current findings; later runs without --write-baseline report only new ones'),
    },
    {
      line: 'helm template . | regionwise check -',
      about: tr('from standard input'),
    },
  ],
  flags: [
    formatFlag(...checkFormats),
    outputFlag,
    failOnFlag,
    baselineFlag,
    writeBaselineFlag,
    stateFlag,
    clusterVersionFlag,
    stdinFilenameFlag,
    fixFlag,
    dryRunFlag,
  ],
  exits: {
    clean: tr('nothing found at or above --fail-on'),
    findings: tr('findings at or above --fail-on'),
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { flags, terminal } = call;
  const versions = clusterVersion(flags);
  if (isRefusal(versions)) return versions;
  const misused = refuseArguments(call);
  if (misused !== undefined) return misused;
  const targets = destinations(flags);
  if (isRefusal(targets)) return targets;
  const baseline = await openBaseline(call);
  if (isRefusal(baseline)) return baseline;
  const stdinFilename = flags.text('stdin-filename');
  const read = await readWithState(call.paths, terminal, flags.text('state'), stdinFilename);
  const settings = settingsAmong(read.files);
  const language = flags.has('lang') ? call.language : (languageOf(read.files, settings) ?? call.language);
  const options = { language, today: terminal.today(), nowMs: terminal.nowMs, ...versions };
  const fixing = flags.has('fix') ? await fix(read, options, call) : undefined;
  const input = fixing?.input ?? read;
  const before = terminal.nowMs();
  const answer = checkFiles(input.files, options);
  if (!answer.ok) return refuse(answer.problem);
  const found = withNotUnderstood(answer.result, input);
  const ms = Math.round(terminal.nowMs() - before);
  const whole = withFixed({ ...found, summary: { ...found.summary, ms } }, fixing);
  const complain = (message: Message) => terminal.err(`regionwise: ${render(message, language)}\n`);
  const unread = [...input.refusals, ...input.unread];
  if (flags.has('write-baseline') && unread.length === 0) {
    const written = await writeBaseline(whole, input, call);
    if (isRefusal(written)) return written;
    complain(written);
    return exitCode.clean;
  }
  const result = withoutAccepted(baseline, whole, input, call);
  if (flags.text('format') !== 'json') printWarnings(result, { ...call, language });
  const problems = await deliver(result, targets, {
    texts: new Map(input.files.map(({ path, text }) => [path, text])),
    print: { style: call.style, language },
    terminal,
    write: fixing?.printed === true ? terminal.err : terminal.out,
  });
  for (const stale of staleEntries(result, call)) complain(stale);
  for (const refused of [...unread, ...problems]) complain(refused);
  if (unread.length + problems.length > 0) return exitCode.unusable;
  return fails(result, input, settings, flags.text('fail-on')) ? exitCode.findings : exitCode.clean;
}

function refuseArguments(call: Call): Refusal | undefined {
  if (call.paths.length === 0) return refuse(message(words.noPaths, { command: 'check' }));
  if (call.flags.has('stdin-filename') && !call.paths.includes('-')) {
    return refuse(message(words.stdinFilenameAlone));
  }
  return refuseFix(call) ?? refuseBaseline(call);
}

/** Returns true if a finding reaches the failure threshold: `--fail-on`, or else the setting for its file. */
function fails(
  result: CheckResult,
  input: InputSet,
  settings: SettingsByPath,
  failOn: string | undefined,
): boolean {
  return result.files.some(({ path, findings }) => {
    const governed = input.files.find((file) => file.path === path)?.governed ?? [];
    const own = settled(governed, settings, (set) => set.failOn);
    return failsAt(findings, failOn ?? own ?? 'error');
  });
}

/** Returns the language of the first file whose settings specify one. A run uses only one language. */
function languageOf(files: readonly InputFile[], settings: SettingsByPath): Language | undefined {
  for (const { governed = [] } of files) {
    const found = settled(governed, settings, ({ language }) => language);
    if (found !== undefined) return found;
  }
  return undefined;
}

function withNotUnderstood(result: CheckResult, { files }: InputSet): CheckResult {
  const named = new Set(files.filter(({ inFolder, state }) => !inFolder && !state).map(({ path }) => path));
  const notUnderstood = result.files
    .filter(({ path, kind, findings }) => kind === 'none' && findings.length === 0 && named.has(path))
    .map(({ path }) => path);
  return notUnderstood.length === 0 ? result : { ...result, notUnderstood };
}

function withFixed(result: CheckResult, fixing: Fixing | undefined): CheckResult {
  return fixing === undefined ? result : { ...result, fixed: fixing.fixed };
}

/** Returns true if a finding is at least as severe as `threshold`, which is a validated severity or `never`. */
function failsAt(findings: readonly FindingResult[], threshold: string): boolean {
  if (threshold === 'never') return false;
  return findings.some(({ severity }) => atLeast(severity, threshold as Severity));
}
