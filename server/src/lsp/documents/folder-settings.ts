import { resolvePath } from '#core/workspace';
import { type Neighbour, resolveUri } from './neighbours';

/** A settings file that may apply to a document. */
export interface SettingsCandidate extends Neighbour {
  /** The folder of the settings file, relative to the document's folder: empty, `../`, `../../` and so on. */
  readonly folder: string;
  /** The document's path, relative to the folder of the settings file. */
  readonly within: string;
}

/** The names of a settings file. If both exist, the first is used. */
const settingsNames = ['.regionwise.yaml', '.regionwise.yml'];

/**
 * Returns the candidate settings files of a document, nearest first, from its folder up to the workspace folder.
 * Outside the workspace, only the document's own folder is searched.
 */
export function settingsCandidatesOf(
  uri: string,
  path: string,
  folders: readonly string[],
): SettingsCandidate[] {
  if (uri.startsWith('untitled:')) return [];
  const workspaceFolder = folders.find((folder) => uri.startsWith(`${folder}/`));
  // This list has one item for each step up to the workspace folder: two for `WORKSPACE/a/b/topology.yaml`.
  const nestedSegments =
    workspaceFolder === undefined
      ? []
      : uri
          .slice(workspaceFolder.length + 1)
          .split('/')
          .slice(1);
  const relativeFolders = ['', ...nestedSegments.map((_, index) => '../'.repeat(index + 1))];
  const pathSegments = path.split('/');
  return relativeFolders.flatMap((folder, stepsUp) =>
    settingsNames.flatMap((name) => {
      const settingsUri = resolveUri(uri, folder + name);
      if (settingsUri === undefined || settingsUri === uri) return [];
      const within = pathSegments.slice(-stepsUp - 1).join('/');
      return [{ uri: settingsUri, path: resolvePath(path, folder + name), named: false, folder, within }];
    }),
  );
}
