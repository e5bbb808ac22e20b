import type { Transport } from '@codemirror/lsp-client';
import {
  type ListFolderAnswer,
  type ListFolderParams,
  listFolderRequest,
  type ReadFileAnswer,
  readFileRequest,
} from '../../../server/src/protocol/files';
import type { EditorSettings } from '../../../server/src/protocol/requests';
import { unpack } from './packed-text';

/** What the language server asks of the page. */
export interface Asked {
  readonly settings: () => EditorSettings;
  readonly listFolder: (params: ListFolderParams) => ListFolderAnswer;
}

interface Message {
  readonly id?: number | string;
  readonly method?: string;
  readonly params?: unknown;
}

/** Starts the language server that is packed into the page as a worker. */
export async function startServer(packed: string, asked: Asked): Promise<Transport> {
  const source = new Blob([await unpack(packed)], { type: 'text/javascript' });
  // The address stays valid: the server starts a worker of its own from it.
  const worker = new Worker(URL.createObjectURL(source));
  const handlers = new Set<(message: string) => void>();
  worker.addEventListener('message', ({ data }: MessageEvent<Message>) => {
    const { id, method, params } = data;
    if (method !== undefined && id !== undefined) {
      worker.postMessage({ jsonrpc: '2.0', id, result: answer(asked, method, params) });
      return;
    }
    const message = JSON.stringify(data);
    for (const handle of handlers) handle(message);
  });
  return {
    send: (message) => worker.postMessage(JSON.parse(message)),
    subscribe: (handler) => handlers.add(handler),
    unsubscribe: (handler) => handlers.delete(handler),
  };
}

function answer(asked: Asked, method: string, params: unknown): unknown {
  switch (method) {
    case 'workspace/configuration':
      return (params as { readonly items: readonly unknown[] }).items.map(asked.settings);
    case listFolderRequest:
      return asked.listFolder(params as ListFolderParams);
    case readFileRequest:
      // All files of the page are open in an editor: there is no other.
      return null satisfies ReadFileAnswer;
    default:
      return null;
  }
}
