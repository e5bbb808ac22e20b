import { resolvePath } from '#core/workspace';
import { type Neighbour, resolveUri } from './neighbours';

/** A settings file that may apply to a document. `within` is the document's path, relative to the settings' folder. */
export interface SettingsOver extends Neighbour {
  readonly folder: string;
  readonly within: string;
}

/** The names of a settings file. If both exist, the first is used. */
const names = ['.regionwise.yaml', '.regionwise.yml'];

/**
 * Returns the candidate settings files of a document, nearest first, from its folder up to the workspace folder.
 * Outside the workspace, only the document's own folder is searched.
 */
export function settingsOver(uri: string, path: string, folders: readonly string[]): SettingsOver[] {
  if (uri.startsWith('untitled:')) return [];
  const root = folders.find((folder) => uri.startsWith(`${folder}/`));
  const below =
    root === undefined
      ? []
      : uri
          .slice(root.length + 1)
          .split('/')
          .slice(1);
  const steps = ['', ...below.map((_, at) => '../'.repeat(at + 1))];
  const parts = path.split('/');
  return steps.flatMap((folder, up) =>
    names.flatMap((name) => {
      const settings = resolveUri(uri, folder + name);
      if (settings === undefined || settings === uri) return [];
      const within = parts.slice(-up - 1).join('/');
      return [{ uri: settings, path: resolvePath(path, folder + name), named: false, folder, within }];
    }),
  );
}
