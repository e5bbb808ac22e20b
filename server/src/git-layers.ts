/** Reads the overlays and bases of an earlier revision. They lie outside the folder that the user has named. */

import { type InputFile, isKustomizeInput, layeredCandidates } from '#core/workspace';
import type { Git, GitEntry } from './git';

type GitFile = GitEntry['files'][number];

/** Returns the further files that the layers among `read` lead to. `textOf` reads one of the revision. */
export async function layeredFilesIn(
  git: Git,
  revision: string,
  read: readonly InputFile[],
  textOf: (file: GitFile) => Promise<string>,
): Promise<InputFile[]> {
  const layers = read.filter(({ path, text }) => isKustomizeInput(path, text));
  if (layers.length === 0) return [];
  const all = new Map((await git.entry(revision, '/')).files.map((file) => [file.path, file]));
  const loaded = new Map(read.map((file) => [file.path, file]));
  for (const { path } of layers) {
    const candidates = layeredCandidates(path, [...all.keys()], loaded);
    for (let size = 0; size < loaded.size; ) {
      size = loaded.size;
      for (const file of candidates().flatMap((one) => (loaded.has(one) ? [] : (all.get(one) ?? []))))
        loaded.set(file.path, { path: file.path, text: await textOf(file) });
    }
  }
  return [...loaded.values()].slice(read.length);
}
