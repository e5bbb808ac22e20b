/** Plans and dumps that cannot be read, and other encodings, for the tests of the command line and of the editor. */

import { mkdirSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

type Spoil = (path: string) => void;

const holding =
  (content: string | Uint8Array): Spoil =>
  (path) =>
    writeFileSync(path, content);

const replaced =
  (make: Spoil): Spoil =>
  (path) => {
    rmSync(path, { force: true });
    make(path);
  };

const ofMebibytes =
  (size: number): Spoil =>
  (path) => {
    writeFileSync(path, 'workload: { data: 1 TB }\n');
    truncateSync(path, size * 2 ** 20);
  };

const archive = gzipSync('{ "marker": "inside the archive" }');
const folder = replaced((path) => mkdirSync(path));
const deadLink = replaced((path) => symlinkSync('unmounted', path));

export const dump = 'state/store.json';
export const plan = 'topology.plan.yaml';

/** A file beside `topology.yaml`, how it is spoilt, and the cause that the user is told. */
export const unreadableFiles: readonly (readonly [
  path: string,
  what: string,
  spoil: Spoil,
  cause: RegExp,
])[] = [
  [dump, 'is empty', holding(''), /This pd-ctl output is empty/],
  [dump, 'breaks off', holding('{ "count": 3, "stores": [{ "store"'), /breaks off/],
  [dump, 'holds an error', holding('Failed to get store: [500] oops\n'), /a message of pd-ctl/],
  [dump, 'holds one store', holding('{ "store": { "id": 1 }, "status": {} }'), /one store or Region/],
  [dump, 'is binary', holding(archive), /This file is binary/],
  [dump, 'is a folder', folder, /it is a folder/],
  [dump, 'is too large', ofMebibytes(65), /65 MiB is more than the 64 MiB/],
  ['state/config.json', 'is empty', holding(''), /This pd-ctl output is empty/],
  ['state/schedule.json', 'is empty', holding(''), /This pd-ctl output is empty/],
  [
    'state/rules.json',
    'breaks off',
    holding('[{ "group_id": "pd", "id": "default", "ro'),
    /breaks off|line 1|json:1/,
  ],
  [plan, 'breaks off', holding('workload: { data: 1 TB, qps'), /line 1|plan\.yaml:1/],
  [plan, 'is binary', holding(archive), /U\+0000, so it is binary/],
  [plan, 'is a folder', folder, /it is a folder/],
  [plan, 'is too large', ofMebibytes(9), /9 MiB is more than the 8 MiB/],
  // Only an administrator may make links on Windows.
  ...(process.platform === 'win32' ? [] : ([[plan, 'is a link to nowhere', deadLink, /ENOENT/]] as const)),
];

/** The only characters beyond ASCII that a text for `encodings` may have. */
export const chinese = '生产集群';
const chineseInGbk = Buffer.from('c9fab2fabcafc8ba', 'hex').toString('latin1');

/** `isMarked`: an editor recognises the encoding, and saves the file in it. */
export const encodings: readonly (readonly [
  name: string,
  encode: (text: string) => Buffer,
  isMarked: boolean,
])[] = [
  ['UTF-8 with a mark', (text) => Buffer.from(`\ufeff${text}`), true],
  ['UTF-16 LE with a mark', (text) => Buffer.from(`\ufeff${text}`, 'utf16le'), true],
  ['UTF-16 BE with a mark', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(), true],
  ['GBK', (text) => Buffer.from(text.replaceAll(chinese, chineseInGbk), 'latin1'), false],
];
