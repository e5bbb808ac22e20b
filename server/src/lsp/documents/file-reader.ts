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

/** Returns the way to read closed files: by the client where it offers to, else by the host. */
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

/** Returns the way to list folders: by the client where it offers to, else by the host where that reads the files too. */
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
 * Returns the way to watch a folder: by whoever reads its files. A client reports the changes with
 * `workspace/didChangeWatchedFiles`, and outside its workspace only for a pattern that names the folder.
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
