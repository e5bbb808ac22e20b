import { isSettings } from '../../input/formats/settings/read';
import type { InputFile } from '../../workspace/files';
import { isDumpName } from '../../workspace/neighbours';
import { resolvePath } from '../../workspace/paths';

/**
 * Returns the files with the links that the command line finds on disk, derived here from their paths: the settings
 * that apply to each file, and which files are dumps. Changes nothing if the caller has already set `governed`.
 */
export function linkFiles(files: readonly InputFile[]): readonly InputFile[] {
  if (files.some(({ governed }) => governed !== undefined)) return files;
  const settings = files
    .filter(({ path }) => isSettings(path))
    .map(({ path }) => ({ by: path, prefix: resolvePath('', path).replace(/[^/]*$/, '') }))
    .sort((a, b) => b.prefix.length - a.prefix.length);
  return files.map((file) => {
    const path = resolvePath('', file.path);
    const governed = settings
      .filter(({ prefix }) => path.startsWith(prefix))
      .map(({ by, prefix }) => ({ by, within: path.slice(prefix.length) }))
      .filter(({ within }) => !/^(?:\.\.)?\//.test(within));
    const isDump = file.state === undefined && isDumpName(path);
    // Node keeps a byte order mark when it reads a file as text.
    const text = file.text.replace(/^\ufeff/, '');
    return { ...file, text, governed, ...(isDump ? ({ state: true, companion: true } as const) : {}) };
  });
}
