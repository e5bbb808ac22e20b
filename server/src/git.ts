/** This module reads the files of an earlier revision of a repository by running `git`. */

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { posix, win32 } from 'node:path';
import { promisify } from 'node:util';

/** The maximum size of the output of one git command. */
const maxOutputBytes = 64 * 1024 ** 2;

/** The mode by which git marks a symbolic link. */
const linkMode = '120000';

/**
 * Returns the program to run. Windows looks for a bare name in the current folder first, which may be the workspace. So
 * there only the absolute folders of PATH are searched. Throws if none of them has git.
 */
export function gitProgram(
  platform: string,
  env: NodeJS.ProcessEnv,
  exists: (path: string) => boolean = existsSync,
): string {
  if (platform !== 'win32') return 'git';
  const folders =
    Object.entries(env)
      .find(([name]) => name.toUpperCase() === 'PATH')?.[1]
      ?.split(';') ?? [];
  const program = folders
    .map((folder) => win32.join(folder.replaceAll('"', ''), 'git.exe'))
    .find((path) => /^(?:[a-z]:\\|\\\\)/i.test(path) && exists(path));
  if (program === undefined) throw new Error('spawn git ENOENT');
  return program;
}

/** A file or a folder in a revision. Paths are relative to the repository root. */
export interface GitEntry {
  readonly path: string;
  readonly isFolder: boolean;
  /** True if the path is a symbolic link that leaves the repository or is dangling. */
  readonly isBrokenLink: boolean;
  /**
   * The files below the entry if it is a folder, and otherwise all files in the same folder as the entry. `id` is the
   * hash of the content. For a link, it is the hash of the target's content.
   */
  readonly files: readonly { readonly path: string; readonly id: string }[];
}

/** Reads files from a git repository, and never writes. Methods reject with git's error message. */
export class Git {
  /**
   * `folder` is a folder inside the repository. If `isOffline` is true, objects that are missing from a partial clone
   * are not fetched.
   */
  constructor(
    private readonly folder: string,
    private readonly isOffline = false,
  ) {}

  /**
   * Looks up a path in a revision. The path is relative to `this.folder`, or to the repository root if it starts with
   * `/`.
   */
  async entry(revision: string, givenPath: string): Promise<GitEntry> {
    const folderInRepository = String(await this.run(['rev-parse', '--show-prefix'])).trim();
    const path = posix.resolve('/', folderInRepository, givenPath.replaceAll('\\', '/')).slice(1);
    // This throws git's error message if the path does not exist.
    await this.run(['cat-file', '-t', '--', `${revision}:${path}`]);
    const target = await this.resolveLinks(revision, path);
    const isFolder = target?.type === 'tree';
    const listedFolder = isFolder ? path : path.replace(/\/?[^/]*$/, '');
    const listing = await this.run([
      'ls-tree',
      '--full-tree',
      '-z',
      ...(isFolder ? ['-r'] : []),
      '--',
      isFolder ? target.id : `${revision}:${listedFolder}`,
    ]);
    const files: GitEntry['files'][number][] = [];
    for (const line of String(listing).split('\0')) {
      const [, mode, id, name] = /^(\d+) blob (\w+)\t(.*)$/s.exec(line) ?? [];
      // Skip a name with `..`, which could lead out of the folder.
      if (id === undefined || name === undefined || /(?:^|[/\\])\.\.[/\\]/.test(name)) continue;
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
        gitProgram(process.platform, env),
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
