import type { InitializeParams, WorkspaceFoldersChangeEvent } from 'vscode-languageserver';

/** The URIs of the workspace folders, without trailing slashes. */
export type OpenFolders = readonly string[];

export function readOpenFolders({ workspaceFolders, rootUri }: InitializeParams): OpenFolders {
  const uris = workspaceFolders?.map(({ uri }) => uri) ?? [rootUri ?? ''];
  return uris.filter((uri) => uri !== '').map(withoutSlash);
}

export function changeOpenFolders(
  folders: OpenFolders,
  { added, removed }: WorkspaceFoldersChangeEvent,
): OpenFolders {
  const gone = removed.map(({ uri }) => withoutSlash(uri));
  return [...new Set([...folders, ...added.map(({ uri }) => withoutSlash(uri))])].filter(
    (folder) => !gone.includes(folder),
  );
}

function withoutSlash(uri: string): string {
  return uri.replace(/\/$/, '');
}
