import { readdir, stat } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';

/** The names of a settings file. If both exist, the first is used. */
const names = ['.regionwise.yaml', '.regionwise.yml'];

/** A settings file that applies to a file. `within` is that file's path, relative to the folder of the settings. */
export interface SettingsOver {
  readonly absolute: string;
  readonly within: string;
}

/** Finds the settings files between a file's folder and the root of its repository. Folder listings are cached. */
export class SettingsLookup {
  private readonly folders = new Map<string, Promise<FolderLook>>();

  /** `tops` are the project roots outside a repository: the working directory and the operands. */
  constructor(private readonly tops: readonly string[]) {}

  /**
   * Returns the settings that apply to a file, nearest first. Outside a repository, only the file's own folder and
   * folders inside `tops` count, because higher folders do not belong to the project.
   */
  async over(file: string): Promise<SettingsOver[]> {
    const own = dirname(file);
    const found: { readonly folder: string; readonly absolute: string }[] = [];
    for (let folder = own; ; folder = dirname(folder)) {
      const { settings, isRoot } = await this.look(folder);
      if (settings !== undefined) found.push({ folder, absolute: settings });
      const within = ({ absolute, folder: over }: (typeof found)[number]) => ({
        absolute,
        within: relative(over, file).replaceAll('\\', '/'),
      });
      if (isRoot) return found.map(within);
      if (dirname(folder) === folder)
        return found.filter(({ folder }) => folder === own || this.isInside(folder)).map(within);
    }
  }

  private isInside(folder: string): boolean {
    return this.tops.some((top) => folder === top || folder.startsWith(top.endsWith(sep) ? top : top + sep));
  }

  private look(folder: string): Promise<FolderLook> {
    const known = this.folders.get(folder) ?? lookInto(folder);
    this.folders.set(folder, known);
    return known;
  }
}

interface FolderLook {
  readonly settings: string | undefined;
  readonly isRoot: boolean;
}

async function lookInto(folder: string): Promise<FolderLook> {
  const present = new Set(await readdir(folder).catch(() => []));
  let settings: string | undefined;
  for (const name of names) {
    if (settings !== undefined || !present.has(name)) continue;
    const path = join(folder, name);
    const isFile = await stat(path).then(
      (info) => info.isFile(),
      () => false,
    );
    if (isFile) settings = path;
  }
  return { settings, isRoot: present.has('.git') };
}
