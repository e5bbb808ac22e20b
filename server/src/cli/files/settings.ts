import { readdir, stat } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';

/** The names of a settings file. If both exist, the first is used. */
const settingsFileNames = ['.regionwise.yaml', '.regionwise.yml'];

/** A settings file that applies to an input file. */
export interface ApplicableSettings {
  /** The absolute path of the settings file. */
  readonly absolute: string;
  /** The path of the input file, relative to the folder of the settings file. */
  readonly within: string;
}

/** Finds the settings files between a file's folder and the root of its repository. Folder listings are cached. */
export class SettingsLookup {
  private readonly folderCache = new Map<string, Promise<FolderInfo>>();

  /**
   * `projectRoots` are the working directory and the paths on the command line. They limit the search if a file is in
   * no repository.
   */
  constructor(private readonly projectRoots: readonly string[]) {}

  /**
   * Returns the settings files that apply to a file, nearest first. Outside a repository, only the file's own folder
   * and folders inside `projectRoots` count, because higher folders do not belong to the project.
   */
  async settingsFor(file: string): Promise<ApplicableSettings[]> {
    const fileFolder = dirname(file);
    const settingsFiles: { readonly folder: string; readonly absolute: string }[] = [];
    for (let folder = fileFolder; ; folder = dirname(folder)) {
      const { settingsPath, isRepositoryRoot } = await this.cachedFolderInfo(folder);
      if (settingsPath !== undefined) settingsFiles.push({ folder, absolute: settingsPath });
      const toApplicable = ({ absolute, folder: settingsFolder }: (typeof settingsFiles)[number]) => ({
        absolute,
        within: relative(settingsFolder, file).replaceAll('\\', '/'),
      });
      if (isRepositoryRoot) return settingsFiles.map(toApplicable);
      // The top of the file system was reached, so the file is in no repository.
      if (dirname(folder) === folder)
        return settingsFiles
          .filter(({ folder }) => folder === fileFolder || this.isInsideProject(folder))
          .map(toApplicable);
    }
  }

  private isInsideProject(folder: string): boolean {
    return this.projectRoots.some(
      (root) => folder === root || folder.startsWith(root.endsWith(sep) ? root : root + sep),
    );
  }

  private cachedFolderInfo(folder: string): Promise<FolderInfo> {
    const folderInfo = this.folderCache.get(folder) ?? readFolderInfo(folder);
    this.folderCache.set(folder, folderInfo);
    return folderInfo;
  }
}

interface FolderInfo {
  readonly settingsPath: string | undefined;
  readonly isRepositoryRoot: boolean;
}

async function readFolderInfo(folder: string): Promise<FolderInfo> {
  const namesInFolder = new Set(await readdir(folder).catch(() => []));
  let settingsPath: string | undefined;
  for (const name of settingsFileNames) {
    if (settingsPath !== undefined || !namesInFolder.has(name)) continue;
    const path = join(folder, name);
    const isFile = await stat(path).then(
      (info) => info.isFile(),
      () => false,
    );
    if (isFile) settingsPath = path;
  }
  return { settingsPath, isRepositoryRoot: namesInFolder.has('.git') };
}
