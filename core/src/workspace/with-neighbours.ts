import type { InputFile } from './files';
import { belonging, isWorthReading, neighboursOf } from './neighbours';
import { resolvePath } from './paths';
import { analyseFile } from './workspace';

/** Of the files of a folder, the one at `path` and those that belong to it. Empty where it is not among them. */
export function withNeighbours(path: string, folder: readonly InputFile[]): InputFile[] {
  const file = folder.find((one) => one.path === path);
  if (file === undefined) return [];
  const own = analyseFile(path, file.text);
  const others = folder.filter((one) => one !== file && isWorthReading(one.path, one.text));
  const paths = new Set([
    ...neighboursOf(path, own.parsed.directives).map(({ name }) => resolvePath(path, name)),
    ...belonging(
      own,
      others.map((one) => analyseFile(one.path, one.text)),
    ).map((one) => one.path),
  ]);
  return [
    file,
    ...others.flatMap((one) => (paths.has(one.path) ? [{ ...one, companion: true as const }] : [])),
  ];
}
