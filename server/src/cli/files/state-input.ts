/** This module reads the input of `why` and `maintenance`, whose dumps may also come from a named folder or from a running PD. */

import { chunkedText, type Message, message, tr } from '#core/base';
import { dumpPath, withoutPasswords } from '#core/generate';
import type { ImportedDump } from '#core/input';
import type { InputFile } from '#core/workspace';
import { type Call, isRefusal, refuse, type UsageRefusal } from '../command';
import { readLive } from '../live/read-live';
import { readForAnswer } from './input';
import { isDumpFolder } from './state';

const messages = {
  why: tr(
    'why needs a topology, a folder of pd-ctl output or --pd URL. It also reads a paste: pd-ctl store | regionwise why -',
  ),
  maintenance: tr('maintenance needs a topology, a folder of pd-ctl output or --pd URL.'),
  severalStates: tr('The state of the cluster can come from only one place. Choose one of {sources}.'),
};

export interface StateInput {
  readonly files: readonly InputFile[];
  /** The warnings about PD's replies. */
  readonly warnings: readonly Message[];
}

/**
 * Reads the files and the dumps. Requested dumps replace those that lie beside a topology. Only `why` goes on if PD does
 * not answer a request.
 */
export async function readWithState(
  call: Call,
  command: 'why' | 'maintenance',
): Promise<StateInput | UsageRefusal> {
  const { paths, flags, terminal } = call;
  const folders: string[] = [];
  for (const path of paths) if (path !== '-' && (await isDumpFolder(path, terminal))) folders.push(path);
  const sources = [...folders, ...['state', 'pd'].flatMap((name) => (flags.has(name) ? `--${name}` : []))];
  if (paths.length + sources.length === 0) return refuse(message(messages[command]));
  if (sources.length > 1) return refuse(message(messages.severalStates, { sources: sources.join(', ') }));
  const input = await readForAnswer(
    { ...call, paths: paths.filter((path) => !folders.includes(path)) },
    flags.has('pd') ? false : (folders[0] ?? flags.text('state')),
  );
  if (isRefusal(input)) return input;
  const live = await readLive(call, [], command);
  if (!live.ok) return refuse(live.problem);
  const [{ dumps = [], warnings = [] } = {}] = live.result;
  const files = [...input.files, ...dumps.map(withoutPasswords).map(inMemory)];
  const [storesFailure] = dumps.some(({ kind }) => kind === 'stores') ? [] : warnings;
  if (storesFailure === undefined) return { files, warnings };
  // Without PD's stores, only the files can name the nodes, and the answer must get no ✓.
  if (input.files.length === 0) return refuse(storesFailure);
  return { files: [...files, inMemory({ kind: 'stores', text: '[]' })], warnings };
}

/** Returns a reply of PD as a file of the folder `<pd>`, which is never written. */
function inMemory({ kind, text }: ImportedDump): InputFile {
  const file = { path: dumpPath(kind).replace('state', '<pd>'), state: true } as const;
  if (typeof text === 'string') return { ...file, text };
  const [firstChunk = ''] = text;
  return { ...file, text: firstChunk, whole: chunkedText(text) };
}
