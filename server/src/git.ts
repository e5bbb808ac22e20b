/** Files as a revision of git has them. */
import { execFile } from 'node:child_process';
import { posix } from 'node:path';
import { promisify } from 'node:util';

const outputMaxBytes = 64 * 1024 ** 2;

/** What a path names in a revision. Paths count from the top of the repository. */
export interface GitEntry {
  readonly path: string;
  readonly isFolder: boolean;
  /** Of a folder all files below it; of a file all in its folder. An id changes with the content. */
  readonly files: readonly { readonly path: string; readonly id: string }[];
}

/** Only reads. Its methods reject with git's own words. */
export class Git {
  /** `isOffline`: what a partial clone lacks is not fetched. */
  constructor(
    private readonly folder: string,
    private readonly isOffline = false,
  ) {}

  /** The path counts from the folder; with a slash in front, from the top of the repository. */
  async entry(revision: string, given: string): Promise<GitEntry> {
    const here = String(await this.run('rev-parse', '--show-prefix')).trim();
    const path = posix.resolve('/', here, given.replaceAll('\\', '/')).slice(1);
    const isFolder = String(await this.run('cat-file', '-t', '--', `${revision}:${path}`)).trim() === 'tree';
    const folder = isFolder ? path : path.replace(/\/?[^/]*$/, '');
    const listed = await this.run(
      'ls-tree',
      '--full-tree',
      '-z',
      ...(isFolder ? ['-r'] : []),
      '--',
      `${revision}:${folder}`,
    );
    const files = String(listed)
      .split('\0')
      .flatMap((line) => {
        const [, id, name] = /^100\d+ blob (\w+)\t(.*)$/s.exec(line) ?? [];
        if (id === undefined || name === undefined || /(?:^|[/\\])\.\.[/\\]/.test(name)) return [];
        return [{ id, path: posix.join(folder, name) }];
      });
    return { path, isFolder, files };
  }

  bytes(id: string): Promise<Buffer> {
    return this.run('cat-file', 'blob', id);
  }

  private async run(...args: string[]): Promise<Buffer> {
    const env = { ...process.env, ...(this.isOffline ? { GIT_ALLOW_PROTOCOL: 'none' } : {}) };
    try {
      const options = { env, encoding: 'buffer', maxBuffer: outputMaxBytes, windowsHide: true } as const;
      return (await promisify(execFile)('git', ['-C', this.folder, ...args], options)).stdout;
    } catch (cause) {
      const text = cause instanceof Error ? ('stderr' in cause && String(cause.stderr)) || cause.message : '';
      throw new Error(text.split('\n')[0]?.replace(/^fatal: |\.$/g, ''), { cause });
    }
  }
}
