/**
 * This module decides who accesses the files that are not open in the editor. That is either the client, through
 * requests, or the *host*, which is the server's own runtime, such as Node.
 */

import {
  type ListFolderAnswer,
  type ListFolderParams,
  listFolderRequest,
  type ReadFileAnswer,
  type ReadFileParams,
  readFileRequest,
} from '../../protocol/files';
import { DidChangeWatchedFilesNotification } from '../protocol-values';
import type { Session } from '../session';
import type { ListFolder } from './folders';
import type { FileReader } from './related-files';
import type { WatchFolder } from './watchers';

type FileAccess = Pick<Session, 'client' | 'connection' | 'host'>;

/** Returns a function that reads closed files: through the client if it supports that, and otherwise through the host. */
export function fileReader({ client, connection, host }: FileAccess): FileReader | undefined {
  if (!client.readsFiles) return host.readFile;
  return async (uri, maxBytes) => {
    const params: ReadFileParams = { uri, bytesMost: maxBytes };
    const answer = await connection.sendRequest<ReadFileAnswer>(readFileRequest, params);
    if (answer === null) return undefined;
    if ('unreadable' in answer) return answer;
    return typeof answer.text === 'string' ? { text: answer.text } : undefined;
  };
}

/**
 * Returns a function that lists folders. It asks the client if the client supports that. Otherwise it uses the host,
 * but only if the host also reads the files.
 */
export function folderLister({ client, connection, host }: FileAccess): ListFolder | undefined {
  if (!client.listsFolders) return client.readsFiles ? undefined : host.listFolder;
  return async (uri) => {
    const params: ListFolderParams = { uri };
    const answer = await connection.sendRequest<ListFolderAnswer>(listFolderRequest, params);
    const names: unknown = answer?.names;
    return Array.isArray(names) ? names.filter((name) => typeof name === 'string') : undefined;
  };
}

/**
 * Returns a function that watches a folder, through the same side (client or host) that reads the files. A client is
 * sent a pattern that names the folder, so that it also watches outside its workspace. It then reports changes with
 * `workspace/didChangeWatchedFiles`.
 */
export function folderWatcher({ client, connection, host }: FileAccess): WatchFolder | undefined {
  if (!client.readsFiles) return host.watchFolder;
  if (!client.watchesFolders) return undefined;
  return (baseUri) => {
    const watchers = [{ globPattern: { baseUri, pattern: '*' } }];
    const registered = connection.client
      .register(DidChangeWatchedFilesNotification.type, { watchers })
      .catch(() => undefined);
    return () => void registered.then((registration) => registration?.dispose());
  };
}
