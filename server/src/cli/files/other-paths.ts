/** Gives the files of a run other display paths, by which the core can find them from the files that name them. */

import { isAbsolute } from 'node:path';
import type { InputFile } from '#core/workspace';
import { absolutePath, displayPath, inRealFolder, realPath } from './location';

interface Located {
  readonly files: readonly InputFile[];
  readonly filesByAbsolutePath: ReadonlyMap<string, InputFile | undefined>;
  readonly roots: readonly string[];
  readonly stdinPath?: string;
}

/** Returns the same files under the paths that they have in their real folders. */
export function inRealFolders<Operands extends Located>(operands: Operands, cwd: string): Operands {
  const realPathOf = (path: string) =>
    displayPath(inRealFolder(absolutePath(cwd, path)), cwd, isAbsolute(path));
  const renamed = withPaths(operands, realPathOf);
  return {
    ...renamed,
    filesByAbsolutePath: new Map(
      [...renamed.filesByAbsolutePath].map(([path, file]) => [inRealFolder(path), file]),
    ),
    roots: operands.roots.flatMap((root) => [inRealFolder(root), realPath(root)]),
  };
}

/** Returns the same files under other display paths. */
export function withPaths<Operands extends Located>(
  operands: Operands,
  pathOf: (path: string) => string,
): Operands {
  const moved = (file: InputFile) => ({ ...file, path: pathOf(file.path) });
  return {
    ...operands,
    files: operands.files.map(moved),
    filesByAbsolutePath: new Map(
      [...operands.filesByAbsolutePath].map(([path, file]) => [path, file && moved(file)]),
    ),
    ...(operands.stdinPath === undefined ? {} : { stdinPath: pathOf(operands.stdinPath) }),
  };
}
