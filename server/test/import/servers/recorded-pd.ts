/** Replays the replies of a real PD from `$CASES`. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Handler } from './http';

// docs/internals/ci.md describes this folder, which is not in the repository.
export const recordings = resolve(process.env.CASES ?? '../shared', 'vectors/pd-http/v8.5.0');
export const hasRecordings = existsSync(recordings);

interface Recording {
  readonly file: string;
  readonly get: string;
  readonly status: number;
  readonly contentType: string;
}

/** Escapes become bytes, and the size of a page is left to the recording. */
function comparable(url: string): string {
  return url
    .replace(/&limit=\d+$/, '')
    .replace(/%(..)/g, (_, byte: string) => String.fromCharCode(Number.parseInt(byte, 16)));
}

/** PD in a state, which is the name of a folder. What was not recorded in that state is as in the healthy cluster. */
export function recordedPd(state: string): Handler {
  const all: Recording[] = JSON.parse(readFileSync(join(recordings, 'index.json'), 'utf8'));
  const find = (folder: string, url: string) =>
    all.find(({ file, get }) => file.startsWith(`${folder}/`) && comparable(get) === comparable(url));
  return ({ url = '' }) => {
    // These were recorded only where they differ from the plain request.
    const plain = url.replace('?state=0&state=1&state=2', '');
    const found = [state, 'paging', 'healthy']
      .map((folder) => find(folder, url) ?? find(folder, plain))
      .find(Boolean);
    if (found === undefined)
      return url.endsWith('?status=paused') ? { body: '[]' } : { status: 404, body: '' };
    const body = readFileSync(join(recordings, found.file), 'utf8');
    return { status: found.status, headers: { 'content-type': found.contentType }, body };
  };
}
