import { isSettings } from '../../input/formats/settings/read';
import type { InputFile } from '../../workspace/files';
import { isDumpName } from '../../workspace/neighbours';
import { resolvePath } from '../../workspace/paths';

/**
 * Works out from the paths what the command line learns from the disk: which settings apply to a file, and which files
 * are the dumps beside a topology. A caller that sets `governed` has done that already.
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
