/** The requests with which the server asks the client for files. */

import type { FileRead } from '../files/read-text';

/**
 * The server asks the client for a file that belongs to an open document and is not open itself: the plan of a
 * topology, the topology of a plan, the base of a scale-out file. Only sent where `readsFiles` was given at
 * the start. For what changes later there is `workspace/didChangeWatchedFiles`.
 */
export const readFileRequest = 'regionwise/readFile';

export interface ReadFileParams {
  readonly uri: string;
  /** A larger file need not be read. */
  readonly bytesMost: number;
}

/** The text, or why the file cannot be read. Null where there is no such file. */
export type ReadFileAnswer = FileRead | null;

/**
 * The server asks the client what files are in the folder of an open manifest, since several may describe one
 * cluster. Only sent where `listsFolders` was given at the start.
 */
export const listFolderRequest = 'regionwise/listFolder';

export interface ListFolderParams {
  /** Ends in a slash. */
  readonly uri: string;
}

/** The names of the files right in it; nothing where there is no such folder. */
export type ListFolderAnswer = { readonly names: readonly string[] } | null;
