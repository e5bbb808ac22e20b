import {
  type BaseLanguage,
  isEmptyYaml,
  type Language,
  type Message,
  message,
  render,
  type Severity,
  tr,
} from '#core/base';
import { check as checkFiles } from '#core/index';
import { adviceForUnreadableFile, isKubectlOutput, isNamedAfterServer, isSettings } from '#core/input';
import { atLeast, type CheckResult, type FindingResult } from '#core/model';
import {
  type InputFile,
  isFoundList,
  isKustomizeInput,
  isPlacementName,
  nearestSetting,
  type SettingsByPath,
  settingsAmong,
} from '#core/workspace';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { isYamlName } from '../files/candidates';
import { defaultStdinName, type InputSet, readFiles } from '../files/read';
import {
  allFlag,
  baselineFlag,
  dryRunFlag,
  failOnFlag,
  fixFlag,
  formatFlag,
  outputFlag,
  stdinFilenameFlag,
  writeBaselineFlag,
} from '../flags';
import { overridingFlags, readOptions } from '../input';
import { cliMessages } from '../messages';
import { checkFormats } from '../output/check';
import { deliver, readDestinations } from '../output/deliver';
import { printWarnings } from '../output/warnings';
import {
  openBaseline,
  refuseMisusedBaselineFlags,
  staleEntryMessages,
  withoutAccepted,
  writeBaseline,
} from './check-baseline';
import { applySafeFixes, type FixOutcome, refuseMisusedFixFlags } from './check-fix';

/** `regionwise check` reports the mistakes in topologies, plans and scenarios. */
export const check: CliCommand = {
  name: 'check',
  operands: 'PATH…',
  about: tr('find mistakes in topology files and Kubernetes manifests'),
  examples: [
    {
      line: 'regionwise check topology.yaml',
      about: tr('one file, with its plan file and base file next to it'),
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
    allFlag,
    failOnFlag,
    baselineFlag,
    writeBaselineFlag,
    ...overridingFlags,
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

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags, terminal } = call;
  const inputOptions = readOptions(call);
  if (isRefusal(inputOptions)) return inputOptions;
  const misuseRefusal = refuseMisusedArguments(call);
  if (misuseRefusal !== undefined) return misuseRefusal;
  const outputDestinations = readDestinations(flags);
  if (isRefusal(outputDestinations)) return outputDestinations;
  const baseline = await openBaseline(call);
  if (isRefusal(baseline)) return baseline;
  const stdinFilename = flags.text('stdin-filename');
  const originalInput = withOwnPlacement(
    await readFiles(call.paths, terminal, { state: flags.text('state'), stdinFilename }),
  );
  const settings = settingsAmong(originalInput.files);
  const language = flags.has('lang')
    ? call.language
    : (languageFromSettings(originalInput.files, settings) ?? call.language);
  // The clock only lets `ignore` entries expire, so that unchanged files keep their findings.
  const { set, ...shared } = inputOptions;
  const options = { ...shared, language, keepsFigures: !flags.has('today'), nowMs: terminal.nowMs };
  const checkOptions = { ...options, set };
  // The fixes are made without `--set`, so that its values reach no file. A bad value must stop the run before them.
  const trial =
    flags.has('fix') && flags.has('set') ? checkFiles(originalInput.files, checkOptions) : undefined;
  if (trial?.ok === false) return refuse(trial.problem);
  const fixOutcome = flags.has('fix') ? await applySafeFixes(originalInput, options, call) : undefined;
  const input = fixOutcome?.input ?? originalInput;
  const startMs = terminal.nowMs();
  const answer = checkFiles(input.files, checkOptions);
  if (!answer.ok) return refuse(answer.problem);
  const checkResult = withEmptyPipe(withNotUnderstood(answer.result, input), input, language);
  const ms = Math.round(terminal.nowMs() - startMs);
  const fullResult = withFixed({ ...checkResult, summary: { ...checkResult.summary, ms } }, fixOutcome);
  const printToStderr = (message: Message) => terminal.err(`regionwise: ${render(message, language)}\n`);
  // Write a baseline only if all files were read. Otherwise it would lack the findings of the unread files.
  const readErrors = [...input.refusals, ...input.folderErrors];
  if (flags.has('write-baseline') && readErrors.length === 0) {
    const confirmation = await writeBaseline(fullResult, input, call);
    if (isRefusal(confirmation)) return confirmation;
    printToStderr(confirmation);
    return {};
  }
  const result = withoutAccepted(baseline, fullResult, input, call);
  if (flags.text('format') !== 'json') printWarnings(result, { ...call, language });
  const fails = (some: CheckResult) => reachesFailThreshold(some, input, settings, flags.text('fail-on'));
  const notes = result.files.map((file) => ({
    ...file,
    findings: file.findings.filter(({ severity }) => !atLeast(severity, 'warning')),
  }));
  // A note that fails the run is always shown.
  const countsNotes = !flags.has('all') && !fails({ ...result, files: notes });
  // If no file could be read, there is no result to show.
  const destinations = input.files.length === 0 && readErrors.length > 0 ? [] : outputDestinations;
  const writeErrors = await deliver(result, destinations, {
    texts: new Map(input.files.map(({ path, text }) => [path, text])),
    print: {
      style: call.style,
      language,
      countsNotes,
      hasUnwrittenFixes: fixOutcome?.hasUnwrittenFixes,
      isIncomplete: input.refusals.length + input.folderErrors.length > 0,
    },
    terminal,
    write: fixOutcome?.usesStandardOutput === true ? terminal.err : terminal.out,
  });
  for (const stale of staleEntryMessages(result, call)) printToStderr(stale);
  for (const error of [...readErrors, ...writeErrors]) printToStderr(error);
  const isIncomplete = readErrors.length + writeErrors.length > 0 || lacksContent(fullResult, input);
  return { fails: fails(result), isIncomplete };
}

/**
 * Returns true if the run should have checked something, and did not. A Git hook names files of every kind, so named
 * files count only if they look like what a failed command leaves.
 */
function lacksContent(result: CheckResult, { files, stdinPath, hasFolder }: InputSet): boolean {
  if (files.some(({ path, text }) => path === stdinPath && isEmptyYaml(text))) return true;
  const isChecked = result.files.some(
    ({ kind, findings }) => findings.length > 0 || !['none', 'settings'].includes(kind),
  );
  // An overlay may delete its cluster on purpose.
  const isOverlay = ({ path, text }: InputFile) =>
    isKustomizeInput(path, text) && /TidbCluster|pingcap\.com/.test(text);
  if (isChecked || files.some(isOverlay)) return false;
  const isPipe = stdinPath === defaultStdinName;
  const isRemnant = ({ path, text }: InputFile) => isYamlName(path) && /^\s*(?:<|$)/.test(text);
  return hasFolder === true || isPipe || files.some((file) => !file.companion && isRemnant(file));
}

/** The rules and policies of a named topology get findings too, as they do if its folder is named. */
function withOwnPlacement(input: InputSet): InputSet {
  if (!input.files.some(({ path, companion }) => !companion && isYamlName(path) && !isSettings(path)))
    return input;
  const files = input.files.map((file): InputFile => {
    const { companion, ...found } = file;
    const { path, text, state, foundAs, isAmbiguous } = file;
    const isOwn =
      companion && !state && !foundAs && !isAmbiguous && isPlacementName(path) && !isFoundList(path, text);
    return isOwn ? { ...found, inFolder: true } : file;
  });
  return { ...input, files };
}

function refuseMisusedArguments(call: Call): UsageRefusal | undefined {
  if (call.paths.length === 0) return refuse(message(cliMessages.noPaths, { command: 'check' }));
  if (call.flags.has('stdin-filename') && !call.paths.includes('-')) {
    return refuse(message(cliMessages.stdinFilenameAlone));
  }
  return refuseMisusedFixFlags(call) ?? refuseMisusedBaselineFlags(call);
}

/**
 * Returns true if a finding reaches the failure threshold: `--fail-on`, or else the `failOn` of the nearest settings
 * file (`.regionwise.yaml`) that sets it.
 */
function reachesFailThreshold(
  result: CheckResult,
  input: InputSet,
  settings: SettingsByPath,
  failOn: string | undefined,
): boolean {
  return result.files.some(({ path, findings }) => {
    if (findings.length === 0) return false;
    const applicableSettings = input.files.find((file) => file.path === path)?.governed ?? [];
    const thresholdFromSettings = nearestSetting(
      applicableSettings,
      settings,
      (fileSettings) => fileSettings.failOn,
    );
    return hasFindingAtLeast(findings, failOn ?? thresholdFromSettings ?? 'error');
  });
}

/** Returns the first output language that is configured for any of the files. A run uses only one language. */
function languageFromSettings(
  files: readonly InputFile[],
  settings: SettingsByPath,
): BaseLanguage | undefined {
  for (const { governed: applicableSettings = [] } of files) {
    const configuredLanguage = nearestSetting(applicableSettings, settings, ({ language }) => language);
    if (configuredLanguage !== undefined) return configuredLanguage;
  }
  return undefined;
}

/**
 * Adds `notUnderstood` to the result: the files that the user named, but whose format is unknown. Files that were
 * only found in a folder are not listed, unless they are named after a server, or have advice, as Helm values do.
 */
function withNotUnderstood(result: CheckResult, { files }: InputSet): CheckResult {
  const hasManifest = result.files.some(({ kind }) => kind === 'tidbcluster' || kind === 'operator-v2');
  // `state` is set for a dump.
  const namedPaths = new Set(
    files
      .filter(
        ({ path, text, inFolder, state }) =>
          (!inFolder || isNamedAfterServer(path) || adviceForUnreadableFile(path, text)) &&
          !state &&
          !(hasManifest && (isKubectlOutput(path, text) || isKustomizeInput(path, text))),
      )
      .map(({ path }) => path),
  );
  const notUnderstood = result.files
    .filter(({ path, kind, findings }) => kind === 'none' && findings.length === 0 && namedPaths.has(path))
    .map(({ path }) => path);
  return notUnderstood.length === 0 ? result : { ...result, notUnderstood };
}

/** Warns in every format if standard input is empty, because a shell hides the failure of the command before a pipe. */
function withEmptyPipe(result: CheckResult, { files, stdinPath }: InputSet, language: Language): CheckResult {
  if (!files.some(({ path, text }) => path === stdinPath && isEmptyYaml(text))) return result;
  return { ...result, warnings: [...(result.warnings ?? []), render(message(emptyPipe), language)] };
}

const emptyPipe = tr(
  'Standard input is empty, so nothing of it was checked. The command before the pipe may have failed. With `set -o pipefail`, that fails the pipeline.',
);

function withFixed(result: CheckResult, fixOutcome: FixOutcome | undefined): CheckResult {
  return fixOutcome === undefined ? result : { ...result, fixed: fixOutcome.fixed };
}

/** Returns true if a finding is at least as severe as `threshold`, which is a validated severity or `never`. */
function hasFindingAtLeast(findings: readonly FindingResult[], threshold: string): boolean {
  if (threshold === 'never') return false;
  return findings.some(({ severity }) => atLeast(severity, threshold as Severity));
}
