/** Files as a revision of git has them. */
import { execFile } from 'node:child_process';
import { posix } from 'node:path';
import { promisify } from 'node:util';

const outputMaxBytes = 64 * 1024 ** 2;

/** The mode by which git marks a symbolic link. */
const linkMode = '120000';

/** What a path names in a revision. Paths count from the top of the repository. */
export interface GitEntry {
  readonly path: string;
  readonly isFolder: boolean;
  /** The path is a symbolic link that leaves the repository or leads nowhere. */
  readonly isLostLink: boolean;
  /** Of a folder all files below it; of a file all in its folder. An id changes with the content. A link has that of its target. */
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
    const here = String(await this.run(['rev-parse', '--show-prefix'])).trim();
    const path = posix.resolve('/', here, given.replaceAll('\\', '/')).slice(1);
    // This fails with git's words if there is no such path.
    await this.run(['cat-file', '-t', '--', `${revision}:${path}`]);
    const target = await this.behindLinks(revision, path);
    const isFolder = target?.type === 'tree';
    const folder = isFolder ? path : path.replace(/\/?[^/]*$/, '');
    const listed = await this.run([
      'ls-tree',
      '--full-tree',
      '-z',
      ...(isFolder ? ['-r'] : []),
      '--',
      isFolder ? target.id : `${revision}:${folder}`,
    ]);
    const files: GitEntry['files'][number][] = [];
    for (const line of String(listed).split('\0')) {
      const [, mode, id, name] = /^(\d+) blob (\w+)\t(.*)$/s.exec(line) ?? [];
      if (id === undefined || name === undefined || /(?:^|[/\\])\.\.[/\\]/.test(name)) continue;
      const file = posix.join(folder, name);
      const content = mode === linkMode ? await this.behindLinks(revision, file) : { id, type: 'blob' };
      if (content?.type === 'blob') files.push({ id: content.id, path: file });
    }
    return { path, isFolder, isLostLink: target === undefined, files };
  }

  /** Returns the object that a path leads to, or undefined for a link that leaves the repository or leads nowhere. */
  private async behindLinks(revision: string, path: string) {
    const reply = await this.run(['cat-file', '--batch-check', '--follow-symlinks'], `${revision}:${path}\n`);
    const [, id, type] = /^([\da-f]+) (blob|tree) /.exec(String(reply)) ?? [];
    return id === undefined ? undefined : { id, type };
  }

  bytes(id: string): Promise<Buffer> {
    return this.run(['cat-file', 'blob', id]);
  }

  private async run(args: readonly string[], input?: string): Promise<Buffer> {
    const env = { ...process.env, ...(this.isOffline ? { GIT_ALLOW_PROTOCOL: 'none' } : {}) };
    try {
      const options = { env, encoding: 'buffer', maxBuffer: outputMaxBytes, windowsHide: true } as const;
      const running = promisify(execFile)('git', ['-C', this.folder, ...args], options);
      // If git ends before it has read its input, its exit code tells why.
      running.child.stdin?.on('error', () => undefined).end(input);
      return (await running).stdout;
    } catch (cause) {
      const text = cause instanceof Error ? ('stderr' in cause && String(cause.stderr)) || cause.message : '';
      throw new Error(text.split('\n')[0]?.replace(/^fatal: |\.$/g, ''), { cause });
    }
  }
}
