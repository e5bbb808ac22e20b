/** `HEAD:topology.yaml`: a file or a folder as git has it, with what belonged to it then. */
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { promisify } from 'node:util';
import { mayBelong, neighboursMost } from '#core/analysis/neighbours';
import { planPath } from '#core/analysis/plans';
import { message, type Template } from '#core/messages/message';
import { type Refusal, refuse } from '../command';
import type { Terminal } from '../terminal';
import { type InputSet, readInput } from './read';

const notInGit: Template = {
  en: '{operand} is no file, and git cannot show it: {reason}. Give the old file itself, or REVISION:PATH in a checkout that has this history.',
  'zh-cn':
    '{operand} 不是文件，git 也无法读取：{reason}。请直接给出旧文件，或在含有该历史的仓库中使用 REVISION:PATH。',
};

const outputMaxBytes = 64 * 1024 ** 2;

/** One letter before the colon is a drive of Windows. A revision never begins with `-`, so git takes it for no option. */
export function revisionOf(
  operand: string,
): { readonly revision: string; readonly path: string } | undefined {
  const [, revision, path] = /^([^-:][^:]+|@):(.*)$/.exec(operand) ?? [];
  return revision === undefined || path === undefined ? undefined : { revision, path };
}

/**
 * The path counts from the current folder, else from the top of the repository. The files are read through a scratch
 * folder, so that their neighbours are found as on the disk. Dumps are left out: old ones say nothing of today.
 */
export async function readRevision(
  revision: string,
  path: string,
  terminal: Terminal,
): Promise<InputSet | Refusal> {
  const git = async (...args: string[]) =>
    (
      await promisify(execFile)('git', args, {
        cwd: terminal.cwd,
        encoding: 'buffer',
        maxBuffer: outputMaxBytes,
      })
    ).stdout;
  const typeOf = async (inside: string) => ({
    inside,
    type: String(await git('cat-file', '-t', `${revision}:${inside}`)).trim(),
  });
  const scratch = await mkdtemp(join(tmpdir(), 'regionwise-'));
  try {
    const here = String(await git('rev-parse', '--show-prefix')).trim();
    const from = (folder: string) =>
      posix.join('/', folder, path.replaceAll('\\', '/')).replace(/^\/|\/$/g, '');
    const { inside, type } = await typeOf(from(here)).catch(() => typeOf(from('')));
    const folder = type === 'tree' ? inside : inside.replace(/\/?[^/]*$/, '');
    const listed = String(
      await git('ls-tree', '--full-tree', '-z', ...(type === 'tree' ? ['-r'] : []), `${revision}:${folder}`),
    );
    const names = listed.split('\0').flatMap((entry) => /^100\d+ blob \w+\t(.*)$/s.exec(entry)?.[1] ?? []);
    const beside = names
      .filter((name) => mayBelong(name) && !/(?:^|[/\\])(?:state|\.\.)[/\\]/.test(name))
      .map((name) => posix.join(folder, name));
    const wanted =
      type === 'tree'
        ? beside
        : [inside, ...beside.filter((name) => beside.length <= neighboursMost || name === planPath(inside))];
    for (const name of new Set(wanted)) {
      await mkdir(dirname(join(scratch, name)), { recursive: true });
      await writeFile(join(scratch, name), await git('cat-file', 'blob', `${revision}:${name}`));
    }
    return await readInput([`./${inside}`], { ...terminal, cwd: scratch });
  } catch (error) {
    const told =
      error instanceof Error ? String(('stderr' in error && String(error.stderr)) || error.message) : '';
    const reason = (told.split('\n')[0] ?? '').replace(/^fatal: |\.$/g, '');
    return refuse(message(notInGit, { operand: `${revision}:${path}`, reason }));
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
