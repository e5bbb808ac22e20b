/** Reads and writes the folder of `import --update`. */

import { lstat, readFile, rename, rm } from 'node:fs/promises';
import { type Message, message, type Result, refused, tr } from '#core/base';
import { isPlainTopology } from '#core/commands';
import { dumpPath, type EarlierImport, type Imported, importedPaths } from '#core/generate';
import { earlierListsFolder, writtenPath } from '#core/input';
import { type InputFile, openWorkspace, planPath } from '#core/workspace';
import { decode } from '../../files/decode';
import { errorCodeOrMessage } from '../../files/read-text';
import type { Call } from '../command';
import { cliMessages } from '../messages';
import type { Terminal } from '../terminal';
import { removeAbandonedDrafts, withDrafts } from './drafts';
import { listFolderEntries } from './entries';
import { absolutePath } from './location';
import { readFiles } from './read';
import { replaceFile } from './replace';
import { pathIn } from './spelling';

const messages = {
  overlay: tr(
    '{folder} is an overlay, which an import does not edit. To save its state, run `regionwise collect {folder} | sh`.',
  ),
  noCluster: tr('{folder} has no earlier import and no topology. Leave out --update for the first import.'),
  several: tr(
    '{folder} has several clusters: {names}. Give each its own folder, because a folder keeps one history.',
  ),
};

const usualName = 'topology.yaml';

/** Returns the files that an update may replace, and the others that `size` reads with them. */
export async function readFolder(folder: string, terminal: Terminal): Promise<Result<EarlierImport>> {
  const inFolder = { ...terminal, cwd: absolutePath(terminal.cwd, folder) };
  const names = await topologiesIn(inFolder);
  const [topology = usualName] = names;
  if (names.length > 1) return refused(messages.several, { folder, names: names.join(', ') });
  // The dump of Regions is left out, because it may have gigabytes. So is other output, which an update does not replace.
  const related = (await readFiles([topology], inFolder)).files.filter(
    ({ path, foundAs }) => path !== dumpPath('regions') && foundAs !== 'output',
  );
  if (
    openWorkspace(related).clusters.some(
      ({ overlay }) => overlay?.folder === '.' && overlay.bases.some((path) => path.includes('/')),
    )
  )
    return refused(messages.overlay, { folder });
  const files = new Map<string, InputFile>(related.map((file) => [file.path, file]));
  for (const path of importedPaths(topology).filter((name) => name !== dumpPath('regions'))) {
    try {
      const text = decode(await readFile(absolutePath(inFolder.cwd, path)));
      files.set(path, { ...files.get(path), path, text });
    } catch (error) {
      // A file that exists but cannot be read must not be overwritten.
      const reason = errorCodeOrMessage(error);
      if (reason !== 'ENOENT')
        return refused(cliMessages.cannotWrite, { path: pathIn(folder, path), reason });
    }
  }
  return files.size > 0
    ? { ok: true, result: { topology, files: [...files.values()] } }
    : refused(messages.noCluster, { folder });
}

/** Returns the names of the files that may be the folder's cluster. One with a plan file outranks those without. */
async function topologiesIn(terminal: Terminal): Promise<string[]> {
  const entries = await listFolderEntries(terminal.cwd).catch(() => []);
  const names = entries.flatMap(({ name, isFolder }) => (!isFolder && /\.ya?ml$/i.test(name) ? name : []));
  if (names.includes(usualName)) return [usualName];
  const planned = names.filter((name) => names.includes(planPath(name)));
  if (planned.length > 0 || names.includes(planPath(usualName))) return planned;
  const { files } = await readFiles(names, terminal);
  // A cluster of TiDB Operator 2 may have a file for each group.
  const grouped = openWorkspace(files).clusters.filter(
    ({ kind, fragment }) => kind === 'operator-v2' && !fragment,
  );
  const isCluster = (file: InputFile) =>
    isPlainTopology(file) || grouped.some(({ path }) => writtenPath(path) === file.path);
  return files.flatMap((file) => (names.includes(file.path) && isCluster(file) ? file.path : []));
}

/**
 * Writes the changed files. None is replaced until all new files and those in `state` have been written under temporary
 * names. After that point, Ctrl-C waits until all are in place.
 */
export async function writeFolder(
  { terminal: { cwd }, flags }: Call,
  folder: string,
  earlier: EarlierImport,
  changed: Imported['files'],
): Promise<Message | undefined> {
  const absoluteOf = (name: string) => absolutePath(cwd, pathIn(folder, name));
  const files = changed.map(({ path, text }) => ({
    path: pathIn(folder, path),
    absolute: absoluteOf(path),
    text,
    oldText: path.startsWith('state/') ? undefined : earlier.files.find((file) => file.path === path)?.text,
  }));
  const drafted = files.filter(({ oldText }) => oldText === undefined);
  // This update may keep no list, and would then never see what a killed one left there.
  await removeAbandonedDrafts(absoluteOf(`state/${earlierListsFolder}`));
  return withDrafts(drafted, cwd, async (drafts) => {
    for (const { path, target } of drafts) {
      const oldStats = await lstat(target).catch(() => undefined);
      if (oldStats?.isDirectory()) return message(cliMessages.cannotWrite, { path, reason: 'EISDIR' });
    }
    for (const { path, absolute, oldText, text } of files) {
      const problem =
        oldText === undefined
          ? undefined
          : await replaceFile({ path, absolute, oldText, newText: String(text) });
      if (problem !== undefined) return problem;
    }
    try {
      // If PD now lists no Regions, nothing would overwrite their old dump, and it would be read with the new stores.
      if (flags.has('pd')) await rm(absoluteOf(dumpPath('regions')), { force: true });
      for (const { draft, target } of drafts) await rename(draft, target);
    } catch (error) {
      return message(cliMessages.cannotWrite, {
        path: pathIn(folder, 'state'),
        reason: errorCodeOrMessage(error),
      });
    }
    return undefined;
  });
}
