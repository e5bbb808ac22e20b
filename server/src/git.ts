/** This module reads the files of an earlier revision of a repository by running `git`. */

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { posix, win32 } from 'node:path';
import { promisify } from 'node:util';

/** The maximum size of the output of one git command. */
const maxOutputBytes = 64 * 1024 ** 2;

/** The mode by which git marks a symbolic link. */
const linkMode = '120000';

/** What the search for git needs to know of the machine. */
export interface GitEnvironment {
  readonly platform: string;
  readonly env: NodeJS.ProcessEnv;
  readonly exists: (path: string) => boolean;
  /** Returns whether a Mac has Apple's developer tools. */
  readonly hasDeveloperTools: () => Promise<boolean>;
}

let developerToolsCheck: Promise<boolean> | undefined;

const thisMachine: GitEnvironment = {
  platform: process.platform,
  env: process.env,
  exists: existsSync,
  hasDeveloperTools: () =>
    (developerToolsCheck ??= promisify(execFile)('/usr/bin/xcode-select', ['-p']).then(
      () => true,
      () => false,
    )),
};

/**
 * Returns the program to run: the first of the `configured` paths that exists, or else the git on PATH. Rejects if there
 * is none.
 *
 * Windows looks for a bare name in the current folder first, which may be the workspace, so only absolute folders are
 * searched. On a Mac without developer tools, `/usr/bin/git` only opens a dialog that offers to install them.
 */
export async function gitProgram(
  configured: readonly string[],
  { platform, env, exists, hasDeveloperTools }: GitEnvironment = thisMachine,
): Promise<string> {
  const isWindows = platform === 'win32';
  const { delimiter, join } = isWindows ? win32 : posix;
  const folders = Object.entries(env).find(([name]) => name.toUpperCase() === 'PATH')?.[1] ?? '';
  const onPath = folders
    .split(delimiter)
    .map((folder) => (isWindows ? join(folder.replaceAll('"', ''), 'git.exe') : join(folder, 'git')));
  for (const path of [...configured, ...(isWindows || platform === 'darwin' ? onPath : [])]) {
    if (!(isWindows ? /^(?:[a-z]:[\\/]|\\\\)/i : /^\//).test(path) || !exists(path)) continue;
    if (platform !== 'darwin' || path !== '/usr/bin/git' || (await hasDeveloperTools())) return path;
  }
  if (isWindows || platform === 'darwin') throw new Error('spawn git ENOENT');
  return 'git';
}

/** A file or a folder in a revision. Paths are relative to the repository root. */
export interface GitEntry {
  readonly path: string;
  readonly isFolder: boolean;
  /** True if the path is a symbolic link that leaves the repository or is dangling. */
  readonly isBrokenLink: boolean;
  /**
   * The files below the entry if it is a folder, and otherwise those of the entry's folder. `id` is the
   * hash of the content. For a link, it is the hash of the target's content.
   */
  readonly files: readonly { readonly path: string; readonly id: string }[];
}

/** Reads files from a git repository, and never writes. Methods reject with git's error message. */
export class Git {
  /**
   * `folder` is a folder inside the repository. If `isOffline` is true, objects that are missing from a partial clone
   * are not fetched. `programs` are the paths of git that the user has configured.
   */
  constructor(
    private readonly folder: string,
    private readonly isOffline = false,
    private readonly programs: readonly string[] = [],
  ) {}

  /**
   * Looks up a path in a revision. The path is relative to `this.folder`, or to the repository root if it starts with
   * `/`. For a file, `below` has the wanted files of its subfolders, relative to its folder. The default is all.
   */
  async entry(revision: string, givenPath: string, below?: readonly string[]): Promise<GitEntry> {
    const folderInRepository = String(await this.run(['rev-parse', '--show-prefix'])).trim();
    const path = posix.resolve('/', folderInRepository, givenPath.replaceAll('\\', '/')).slice(1);
    // This throws git's error message if the path does not exist.
    await this.run(['cat-file', '-t', '--', `${revision}:${path}`]);
    const target = await this.resolveLinks(revision, path);
    const isFolder = target?.type === 'tree';
    const listedFolder = isFolder ? path : path.replace(/\/?[^/]*$/, '');
    const tree = isFolder ? target.id : `${revision}:${listedFolder}`;
    const list = (flags: readonly string[], paths: readonly string[] = []) =>
      this.run(['ls-tree', '--full-tree', '-z', ...flags, '--', tree, ...paths]);
    const listing = [
      await list(isFolder || below === undefined ? ['-r'] : []),
      below?.length ? await list(['-r'], below) : '',
    ].join('');
    const files: GitEntry['files'][number][] = [];
    for (const line of listing.split('\0')) {
      const [, mode, id, name] = /^(\d+) blob (\w+)\t(.*)$/s.exec(line) ?? [];
      // Skip a name with `..`, which could lead out of the folder.
      if (id === undefined || name === undefined || /(?:^|[/\\])\.\.[/\\]/.test(name)) continue;
      // Each link takes a run of git, and a repository may have many that concern no cluster.
      if (mode === linkMode && name.includes('/') && !/\.(?:ya?ml|json|sql)$/i.test(name)) continue;
      const file = posix.join(listedFolder, name);
      const content = mode === linkMode ? await this.resolveLinks(revision, file) : { id, type: 'blob' };
      if (content?.type === 'blob') files.push({ id: content.id, path: file });
    }
    return { path, isFolder, isBrokenLink: target === undefined, files };
  }

  /** Returns the object that a path leads to, or undefined for a link that leaves the repository or leads nowhere. */
  private async resolveLinks(revision: string, path: string) {
    const reply = await this.run(['cat-file', '--batch-check', '--follow-symlinks'], `${revision}:${path}\n`);
    const [, id, type] = /^([\da-f]+) (blob|tree) /.exec(String(reply)) ?? [];
    return id === undefined ? undefined : { id, type };
  }

  readBlob(id: string): Promise<Buffer> {
    return this.run(['cat-file', 'blob', id]);
  }

  private async run(args: readonly string[], input?: string): Promise<Buffer> {
    const env = { ...process.env, ...(this.isOffline ? { GIT_ALLOW_PROTOCOL: 'none' } : {}) };
    try {
      const options = { env, encoding: 'buffer', maxBuffer: maxOutputBytes, windowsHide: true } as const;
      const running = promisify(execFile)(
        await gitProgram(this.programs),
        ['-C', this.folder, ...args],
        options,
      );
      // Ignore write errors: if git exits before it reads its input, its exit code reports the cause.
      running.child.stdin?.on('error', () => undefined).end(input);
      return (await running).stdout;
    } catch (cause) {
      const text = cause instanceof Error ? ('stderr' in cause && String(cause.stderr)) || cause.message : '';
      throw new Error(text.split('\n')[0]?.replace(/^fatal: |\.$/g, ''), { cause });
    }
  }
}
