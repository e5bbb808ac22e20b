import type { InitializeParams, WorkspaceFoldersChangeEvent } from 'vscode-languageserver';

/** The URIs of the workspace folders, without trailing slashes. */
export type OpenFolders = readonly string[];

export function readOpenFolders({ workspaceFolders, rootUri }: InitializeParams): OpenFolders {
  const uris = workspaceFolders?.map(({ uri }) => uri) ?? [rootUri ?? ''];
  return uris.filter((uri) => uri !== '').map(withoutTrailingSlash);
}

export function changeOpenFolders(
  folders: OpenFolders,
  { added, removed }: WorkspaceFoldersChangeEvent,
): OpenFolders {
  const removedUris = removed.map(({ uri }) => withoutTrailingSlash(uri));
  return [...new Set([...folders, ...added.map(({ uri }) => withoutTrailingSlash(uri))])].filter(
    (folder) => !removedUris.includes(folder),
  );
}

function withoutTrailingSlash(uri: string): string {
  return uri.replace(/\/$/, '');
}
