import { cached } from '../../base/collections/maps';
import { isFoundList } from '../../input/import/kubectl/found';
import type { InputFile } from '../files';
import { isWorthReading } from '../neighbours';
import { commonFolder, resolvePath } from '../paths';
import { type AnalysedFile, analyseFile } from '../workspace';
import { type FileView, type Located, referencesIn } from './file-view';
import { namesAmong } from './subfolders';

/**
 * Returns a view of the files of a revision. `paths` are all that exist, and `loaded` may grow. An old list of kubectl does
 * not describe the running cluster, so it is not looked into unless it is `mainPath`.
 */
export function memoryView(
  mainPath: string,
  paths: readonly string[],
  loaded: ReadonlyMap<string, InputFile>,
): FileView<Located> {
  const listings = new Map<string, readonly string[]>();
  const analyses = new Map<string, AnalysedFile | undefined>();
  const analysed = ({ path }: Located) => {
    const text = loaded.get(path)?.text;
    if (text === undefined) return undefined;
    return cached(analyses, path, () =>
      path === mainPath || (isWorthReading(path, text) && !isFoundList(path, text))
        ? analyseFile(path, text)
        : undefined,
    );
  };
  return {
    locate: (from, name) => ({ path: resolvePath(from.path, name) }),
    namesBeside({ path }) {
      const folder = commonFolder([path]);
      return cached(listings, folder, () => namesAmong(paths, folder));
    },
    referencesOf: (located) => referencesIn(analysed(located)),
    analysed,
    loaded: ({ path }) => loaded.get(path),
  };
}
