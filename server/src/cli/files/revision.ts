/** `HEAD:topology.yaml`: a file or a folder as git has it, with what belonged to it then. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { message, tr } from '#core/base';
import { mayBelong, toReadWith } from '#core/workspace';
import { Git } from '../../git';
import { type Refusal, refuse } from '../command';
import type { Terminal } from '../terminal';
import { type InputSet, readInput } from './read';

const notInGit = tr(
  '{operand} is no file, and git cannot show it: {reason}. Give the old file itself, or REVISION:PATH in a checkout that has this history.',
);

const lostLink = tr(
  '{operand} is a symbolic link to a file that this revision does not have. Give the old file itself.',
);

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
  const git = new Git(terminal.cwd);
  const scratch = await mkdtemp(join(tmpdir(), 'regionwise-'));
  try {
    const entry = await git.entry(revision, path).catch(() => git.entry(revision, `/${path}`));
    if (entry.isLostLink) return refuse(message(lostLink, { operand: `${revision}:${path}` }));
    const wanted = entry.isFolder
      ? entry.files.filter(
          (file) => mayBelong(file.path) && !/(?:^|\/)state\//.test(file.path.slice(entry.path.length)),
        )
      : toReadWith(entry.path, entry.files);
    for (const file of wanted) {
      await mkdir(dirname(join(scratch, file.path)), { recursive: true });
      await writeFile(join(scratch, file.path), await git.bytes(file.id));
    }
    return await readInput([`./${entry.path}`], { ...terminal, cwd: scratch });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return refuse(message(notInGit, { operand: `${revision}:${path}`, reason }));
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
