import { type TextDocument, Uri, workspace } from 'vscode';

/**
 * The supported URI schemes. The sides of a diff (`git:`) are excluded. The extension stores its example cluster
 * under `vscode-userdata`.
 */
const schemes = ['file', 'untitled', 'vscode-vfs', 'vscode-userdata'];

/** The supported languages: YAML for topologies, JSON for PD's rules, and SQL for policies. */
const languages = ['yaml', 'json', 'jsonc', 'sql'];

/** The documents that may be sent to the language server. */
export const documentSelector = schemes.flatMap((scheme) => [
  ...languages.map((language) => ({ language, scheme })),
  // VS Code has no language for TOML unless another extension brings one.
  { pattern: '**/*.toml', scheme },
]);

/** Returns true if a document has a supported language and URI scheme. */
export function isSupportedDocument(document: TextDocument): boolean {
  const isToml = document.uri.path.endsWith('.toml');
  return (isToml || languages.includes(document.languageId)) && schemes.includes(document.uri.scheme);
}

/**
 * Opens a document that may have been closed, because the server answers only for open documents. Returns undefined
 * for a closed untitled document, because opening it would create a new, empty tab.
 */
export async function reopen(uri: Uri): Promise<TextDocument | undefined> {
  if (uri.scheme !== 'untitled') return workspace.openTextDocument(uri);
  return workspace.textDocuments.find((document) => document.uri.toString() === uri.toString());
}

/**
 * Returns the URI in a command's first argument, which is a string from a lens or a `Uri` from a menu. Returns
 * undefined for any other argument.
 */
export function uriArgument(argument: unknown): Uri | undefined {
  if (argument instanceof Uri) return argument;
  return typeof argument === 'string' && argument !== '' ? Uri.parse(argument) : undefined;
}

/** The glob of the files that may be read with a cluster. */
export const inputFiles = '**/*.{yaml,yml,json,sql,txt}';

/**
 * Returns true if a file may belong to a topology: it is in the same folder or a direct subfolder, or it is a
 * settings file in a folder above.
 */
export function isNear(topology: Uri, file: Uri): boolean {
  const folderOf = (path: string) => path.slice(0, path.lastIndexOf('/'));
  const [topologyFolder, fileFolder] = [folderOf(topology.path), folderOf(file.path)];
  const isSettings = /\/\.regionwise\.ya?ml$/.test(file.path);
  return (
    topologyFolder === fileFolder ||
    topologyFolder === folderOf(fileFolder) ||
    (isSettings && topologyFolder.startsWith(`${fileFolder}/`))
  );
}
