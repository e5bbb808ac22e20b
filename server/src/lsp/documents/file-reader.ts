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
import type { ReadFile } from './companions';
import type { ListFolder } from './folders';
import type { WatchFolder } from './watchers';

type Ends = Pick<Session, 'client' | 'connection' | 'host'>;

/** Returns a function that reads closed files: through the client if it supports that, and otherwise through the host. */
export function fileReader({ client, connection, host }: Ends): ReadFile | undefined {
  if (!client.readsFiles) return host.readFile;
  return async (uri, bytesMost) => {
    const params: ReadFileParams = { uri, bytesMost };
    const answer = await connection.sendRequest<ReadFileAnswer>(readFileRequest, params);
    if (answer === null) return undefined;
    if ('unreadable' in answer) return answer;
    const { text, encoding } = answer;
    return typeof text === 'string' ? { text, ...(encoding && { encoding }) } : undefined;
  };
}

/**
 * Returns a function that lists folders: through the client if it supports that, or the host if the host reads the
 * files.
 */
export function folderLister({ client, connection, host }: Ends): ListFolder | undefined {
  if (!client.listsFolders) return client.readsFiles ? undefined : host.listFolder;
  return async (uri) => {
    const params: ListFolderParams = { uri };
    const answer = await connection.sendRequest<ListFolderAnswer>(listFolderRequest, params);
    const names: unknown = answer?.names;
    return Array.isArray(names) ? names.filter((name) => typeof name === 'string') : undefined;
  };
}

/**
 * Returns a function that watches a folder, through the same side (client or host) that reads the files. A client
 * reports changes with `workspace/didChangeWatchedFiles`. Outside its workspace, it needs a pattern that names the
 * folder.
 */
export function folderWatcher({ client, connection, host }: Ends): WatchFolder | undefined {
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
