/**
 * This module gives a command its input: the files, and the options that say how to read them. All commands that answer
 * about a cluster take the same operands and the same flags.
 */

import { type BaseLanguage, chunkedText, type Message, message, parseVersion, tr } from '#core/base';
import { pastedIn } from '#core/commands';
import { dumpPath, withoutPasswords } from '#core/generate';
import { type ImportedDump, isKubectlOutput } from '#core/input';
import { type InputFile, isOutput } from '#core/workspace';
import { type Call, type Flag, isRefusal, refuse, type UsageRefusal } from './command';
import { type InputSet, readFiles } from './files/read';
import { stateFoldersAmong } from './files/state';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, stateFlag } from './flags';
import { readLive } from './live/read-live';
import { cliMessages } from './messages';
import { readTodayFlag, todayFlag } from './time-flag';
import { qpsFlag, setFlag } from './workload-flags';

const messages = {
  why: tr(
    'why needs a topology, a folder of pd-ctl output or --pd URL. It also reads a paste: pd-ctl store | regionwise why -',
  ),
  maintenance: tr('maintenance needs a topology, a folder of pd-ctl output or --pd URL.'),
  severalStates: tr('The state of the cluster can come from only one place. Choose one of {sources}.'),
};

/** The flags that override the files of any number of clusters. */
export const overridingFlags: readonly Flag[] = [setFlag, qpsFlag, todayFlag, stateFlag, clusterVersionFlag];

/** The flags of every command that answers about one cluster. */
export const inputFlags: readonly Flag[] = [clusterFlag, clusterNameFlag, ...overridingFlags];

/** The options that every function of the library takes. Those whose flag the command lacks are undefined. */
export interface InputOptions {
  readonly language: BaseLanguage;
  /** The day of `--today`, or else that of the clock. */
  readonly today: string;
  readonly clusterVersion?: string;
  readonly cluster?: string;
  readonly clusterName?: string;
  readonly set?: readonly string[];
}

export interface CallInput extends InputSet {
  readonly options: InputOptions;
  /** The warnings about the replies of `--pd`. */
  readonly warnings: readonly Message[];
}

/** Returns the values of the `inputFlags`. A version may be `v8.5.0`, `8.5.0` or `nightly`. */
export function readOptions({ flags, language, terminal }: Call): InputOptions | UsageRefusal {
  const [version, cluster, clusterName] = ['cluster-version', 'cluster', 'cluster-name'].map(flags.text);
  if (version !== undefined && version !== 'nightly' && parseVersion(version) === undefined)
    return refuse(message(cliMessages.wrongVersion, { flag: '--cluster-version', value: version }));
  const today = readTodayFlag({ flags }) ?? terminal.today();
  if (isRefusal(today)) return today;
  return {
    language,
    today,
    ...(version !== undefined && { clusterVersion: version.replace(/^(?=\d)/, 'v') }),
    ...(cluster !== undefined && { cluster }),
    ...(clusterName !== undefined && { clusterName }),
    ...(flags.has('set') && { set: flags.all('set') }),
  };
}

/**
 * Reads the input of a command. Refuses if a named file is unreadable, because the other files could describe only a
 * part of the cluster. An unreadable file that was only found in a folder is reported after the answer.
 */
export async function readInput(call: Call): Promise<CallInput | UsageRefusal> {
  const { command, paths, flags, terminal } = call;
  const options = readOptions(call);
  if (isRefusal(options)) return options;
  const folders = await stateFoldersAmong(paths, terminal);
  const sources = [...folders, ...['state', 'pd'].flatMap((name) => (flags.has(name) ? `--${name}` : []))];
  if (sources.length > 1) return refuse(message(messages.severalStates, { sources: sources.join(', ') }));
  const asksPd = command === 'why' || command === 'maintenance';
  if (paths.length + sources.length === 0)
    return refuse(asksPd ? message(messages[command]) : message(cliMessages.noPaths, { command }));
  const input = await readFiles(paths, terminal, { state: flags.has('pd') ? false : flags.text('state') });
  const [unreadable] = input.refusals;
  if (unreadable !== undefined) return refuse(unreadable);
  for (const error of input.folderErrors) call.reportSkippedInput(error);
  const live = asksPd ? await readLive(call, [], command) : undefined;
  if (live?.ok === false) return refuse(live.problem);
  const [{ dumps = [], warnings = [] } = {}] = live?.result ?? [];
  const [storesFailure] = dumps.some(({ kind }) => kind === 'stores') ? [] : warnings;
  // Without PD's stores, only the files can name the nodes, and the answer must get no ✓.
  if (storesFailure !== undefined && input.files.length === 0) return refuse(storesFailure);
  const replies = [
    ...dumps.map(withoutPasswords),
    ...(storesFailure ? [{ kind: 'stores', text: '[]' } as const] : []),
  ];
  return { ...input, files: [...input.files, ...replies.map(inMemory)], options, warnings };
}

/** Returns a reply of PD as a file of the folder `<pd>`, which is never written. */
function inMemory({ kind, text }: ImportedDump): InputFile {
  const file = { path: dumpPath(kind).replace('state', '<pd>'), state: true } as const;
  if (typeof text === 'string') return { ...file, text };
  const [firstChunk = ''] = text;
  return { ...file, text: firstChunk, whole: chunkedText(text) };
}

/** One version of a cluster, with the operand that names it. */
export interface ReadVersion {
  readonly operand: string;
  readonly files: readonly InputFile[];
}

/**
 * Reads each operand as one version of a cluster, today's first. Saved and pasted output describes what runs, so it
 * joins today's version. Refuses if any file is unreadable, because skipping it would look like a change to the cluster.
 */
export async function readVersions(call: Call): Promise<readonly ReadVersion[] | UsageRefusal> {
  const { paths, flags, terminal } = call;
  const [first, ...later] = paths;
  if (first === undefined) return [];
  const outputs = await stateFoldersAmong(later, terminal);
  const state = outputs.length > 0 || flags.has('state') ? false : undefined;
  const others: ReadVersion[] = [];
  for (const operand of later.filter((path) => !outputs.includes(path))) {
    const files = whole(await readFiles([operand], terminal, { state }));
    if (isRefusal(files)) return files;
    if (files[0] && isRunningState(files[0])) outputs.push(operand);
    else others.push({ operand, files });
  }
  const today = whole(await readFiles([first, ...outputs], terminal, { state: flags.text('state') }));
  if (isRefusal(today)) return today;
  // The folder of another version may hold the output too.
  const taken = new Set(today.flatMap((file) => (file.state || isRunningState(file) ? file.path : [])));
  const isOwn = ({ path }: InputFile) => !taken.has(path) || (outputs.length === 0 && state === undefined);
  return [
    { operand: first, files: today },
    ...others.map((one) => ({ ...one, files: one.files.filter(isOwn) })),
  ];
}

/** Returns the files, unless one of them could not be read. */
export function whole({ files, refusals, folderErrors }: InputSet): readonly InputFile[] | UsageRefusal {
  const [problem] = [...refusals, ...folderErrors];
  return problem === undefined ? files : refuse(problem);
}

function isRunningState(file: InputFile): boolean {
  const { path, text, inFolder, companion } = file;
  const isPasted = () => !/\.ya?ml$/i.test(path) && isOutput(path, text) && pastedIn(file) !== undefined;
  return !inFolder && !companion && (isKubectlOutput(path, text) || isPasted());
}
