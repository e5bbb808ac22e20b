import { type FileAddress, locate, type NeighbourDocument } from './neighbours';

/** A settings file that may apply to a document. */
export interface SettingsCandidate extends NeighbourDocument {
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
export function settingsCandidatesOf(from: FileAddress, folders: readonly string[]): SettingsCandidate[] {
  const { uri, path } = from;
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
      const file = locate(from, folder + name);
      if (file === undefined || file.uri === uri) return [];
      const within = pathSegments.slice(-stepsUp - 1).join('/');
      return [{ ...file, named: false, folder, within }];
    }),
  );
}
