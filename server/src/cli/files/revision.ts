/**
 * This module reads an operand such as `HEAD:topology.yaml` from git, with the related files of that revision, such
 * as the plan.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type Message, message, tr } from '#core/base';
import { type InputFile, isFoundList, isKustomization, mayBelong, toReadWith } from '#core/workspace';
import { decode } from '../../files/decode';
import { Git, type GitEntry } from '../../git';
import { layeredFilesIn } from '../../git-layers';

const notInGit = tr(
  '{operand} is not a file, and git cannot show it: {reason}. Give the old file itself, or REVISION:PATH in a checkout that has this history.',
);

const danglingLink = tr(
  '{operand} is a symbolic link to a file that this revision does not have. Give the old file itself.',
);

export interface RevisionOperand {
  readonly revision: string;
  readonly path: string;
}

/**
 * Splits `REVISION:PATH`, or returns undefined for any other operand. A single letter before the colon is a Windows
 * drive, not a revision, and neither is the scheme of a URL. A revision must not begin with `-`, which git would read as an option.
 */
export function parseRevisionOperand(operand: string): RevisionOperand | undefined {
  const [, revision, path] = /^([^-:][^:]+|@):(?!\/\/)(.*)$/.exec(operand) ?? [];
  return revision === undefined || path === undefined ? undefined : { revision, path };
}

/**
 * Calls `read` on a file or a folder at a revision. The path is relative to the current folder, or else to the repository root.
 * The files are copied to a temporary folder, so that related files are found as usual. Dumps (`state/`) and kubectl's lists
 * are skipped, because old ones do not describe the running cluster.
 */
export async function withRevision<T>(
  revision: string,
  path: string,
  cwd: string,
  read: (operand: string, folder: string) => Promise<T>,
): Promise<T | Message> {
  const git = new Git(cwd);
  const temporaryFolder = await mkdtemp(join(tmpdir(), 'regionwise-'));
  try {
    const entry = await git.entry(revision, path).catch(() => git.entry(revision, `/${path}`));
    if (entry.isBrokenLink) return message(danglingLink, { operand: `${revision}:${path}` });
    // Copy only the files that may describe a cluster. If `entry` is a single file, copy it and its related files,
    // which are picked from `entry.files`.
    const filesToCopy = entry.isFolder
      ? entry.files.filter(
          (file) =>
            (mayBelong(file.path) || isKustomization(file.path)) &&
            !/(?:^|\/)state\//.test(file.path.slice(entry.path.length)),
        )
      : toReadWith(entry.path, entry.files);
    const blobs = new Map<string, Buffer>();
    const textOf = async ({ path, id }: GitEntry['files'][number]) => {
      const bytes = await git.readBlob(id);
      blobs.set(path, bytes);
      return decode(bytes);
    };
    const texts: InputFile[] = [];
    for (const file of filesToCopy) texts.push({ path: file.path, text: await textOf(file) });
    for (const { path, text } of [...texts, ...(await layeredFilesIn(git, revision, texts, textOf))]) {
      if (path !== entry.path && isFoundList(path, text)) continue;
      await mkdir(dirname(join(temporaryFolder, path)), { recursive: true });
      await writeFile(join(temporaryFolder, path), blobs.get(path) ?? '');
    }
    return await read(`./${entry.path}`, temporaryFolder);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return message(notInGit, { operand: `${revision}:${path}`, reason });
  } finally {
    await rm(temporaryFolder, { recursive: true, force: true });
  }
}
