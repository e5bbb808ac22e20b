/** This module defines the requests with which the server asks the client for files. */

import type { FileRead } from '../files/read-text';

/**
 * Asks the client for a closed file that belongs to an open document, such as a topology's plan. The server sends
 * this request only if the client set the initialization option `readsFiles`. The client reports later changes with
 * `workspace/didChangeWatchedFiles`.
 */
export const readFileRequest = 'regionwise/readFile';

export interface ReadFileParams {
  readonly uri: string;
  /** The size limit in bytes. The client need not read a larger file. */
  readonly bytesMost: number;
}

/** The text, or the reason why the file cannot be read. Null if the file does not exist. */
export type ReadFileAnswer = FileRead | null;

/**
 * Asks the client for the files in the folder of an open document, because several files may describe one cluster.
 * The server sends this request only if the client set the initialization option `listsFolders`.
 */
export const listFolderRequest = 'regionwise/listFolder';

export interface ListFolderParams {
  /** The URI of the folder, with a trailing slash. */
  readonly uri: string;
}

/** The names of the files directly in the folder, and those of its subfolders, each with a `/` at its end. Null if the folder does not exist. */
export type ListFolderAnswer = { readonly names: readonly string[] } | null;
