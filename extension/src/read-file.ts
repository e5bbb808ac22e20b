/** Answers the language server's requests to read files and list folders, through VS Code's file system. */

import { FileSystemError, FileType, Uri, workspace } from 'vscode';
import { type FileOperations, readText } from '../../server/src/files/read-text';
import type {
  ListFolderAnswer,
  ListFolderParams,
  ReadFileAnswer,
  ReadFileParams,
} from '../../server/src/protocol/files';

/** The operating system's error code for each of VS Code's file system errors. */
const systemCodes: Readonly<Record<string, string>> = {
  FileNotFound: 'ENOENT',
  FileNotADirectory: 'ENOTDIR',
  FileIsADirectory: 'EISDIR',
  NoPermissions: 'EACCES',
};

/** Rethrows an error of VS Code's file system with the operating system's code for it. */
function throwWithSystemCode(error: unknown): never {
  const code = error instanceof FileSystemError ? systemCodes[error.code] : undefined;
  throw code === undefined ? error : Object.assign(new Error(code), { code });
}

/** The `FileOperations` that uses VS Code's file system, so it works locally, on a remote machine and in the browser. */
export const workspaceDisk: FileOperations<Uri> = {
  stat: async (uri) => {
    const { type, size } = await workspace.fs.stat(uri).then(undefined, throwWithSystemCode);
    if (type & FileType.Directory) return { kind: 'folder', bytes: 0 };
    return { kind: type === FileType.Unknown ? 'other' : 'file', bytes: size };
  },
  read: async (uri) => workspace.fs.readFile(uri).then(undefined, throwWithSystemCode),
};

/**
 * Reads a file that is not open in the editor, such as the plan of an open topology. Returns null unless it is YAML,
 * JSON, SQL, TOML, a saved table of kubectl or the kept history.
 */
export async function readFile({ uri, bytesMost }: ReadFileParams): Promise<ReadFileAnswer> {
  if (!/\.(?:ya?ml|json|sql|toml)$|(?:pods|nodes|kubectl)[^/]*\.txt$|\/state\/history\.csv$/i.test(uri))
    return null;
  return (await readText(workspaceDisk, Uri.parse(uri, true), bytesMost)) ?? null;
}

/** Lists the files in a folder, such as that of an open Kubernetes manifest. Returns null if the folder cannot be listed. */
export async function listFolder({ uri }: ListFolderParams): Promise<ListFolderAnswer> {
  try {
    const entries = await workspace.fs.readDirectory(Uri.parse(uri, true));
    return { names: entries.map(([name, type]) => (type === FileType.Directory ? `${name}/` : name)) };
  } catch {
    return null;
  }
}
