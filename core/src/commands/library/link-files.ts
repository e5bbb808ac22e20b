import { isSettings } from '../../input/formats/settings/read';
import type { InputFile } from '../../workspace/files';
import { isDumpName, isPlanName } from '../../workspace/neighbours';
import { resolvePath } from '../../workspace/paths';

/**
 * Links the files of a library call to one another, using only their paths. (The command line searches the disk
 * instead.) Sets these fields, unless the caller has already set `governed`:
 * - `governed` lists the settings files that apply to the input file, nearest first. In each entry, `by` is the path of
 *   the settings file, and `within` is the input file's path relative to it.
 * - `state` marks a dump.
 * - `companion` marks a file that is read only because another file needs it.
 */
export function linkFiles(files: readonly InputFile[]): readonly InputFile[] {
  if (files.some(({ governed }) => governed !== undefined)) return files;
  const settingsFiles = files
    .filter(({ path }) => isSettings(path))
    .map(({ path }) => ({ by: path, prefix: resolvePath('', path).replace(/[^/]*$/, '') }))
    .sort((a, b) => b.prefix.length - a.prefix.length);
  const hasTopology = files.some(
    ({ path }) => /\.ya?ml$/i.test(path) && !isPlanName(path) && !isSettings(path) && !isDumpName(path),
  );
  return files.map((file): InputFile => {
    const path = resolvePath('', file.path);
    const governed = settingsFiles
      .filter(({ prefix }) => path.startsWith(prefix))
      .map(({ by, prefix }) => ({ by, within: path.slice(prefix.length) }))
      // If `within` is absolute or starts with `../`, the input file is outside the settings file's folder.
      .filter(({ within }) => !/^(?:\.\.)?\//.test(within));
    // Without a topology, the folder `state` describes the cluster by itself.
    const isDump = file.state === undefined && isDumpName(path);
    // Remove a byte order mark. The caller's text may have one, because Node.js keeps it when it reads a file as
    // text.
    const text = file.text.replace(/^\ufeff/, '');
    return {
      ...file,
      text,
      governed,
      ...(isDump && { state: true, ...(hasTopology && { companion: true }) }),
    };
  });
}
