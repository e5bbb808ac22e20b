import { createConnection, type ProtocolConnection } from 'vscode-languageserver';
import { serve } from '#server/lsp/server';

type Handler = (params: object) => unknown;

/** Starts the server on a connection that only records handlers, and returns their methods. */
export async function servedMethods(): Promise<string[]> {
  const handlers = new Map<string, Handler>();
  const ignore = async () => undefined;
  const record = (type: string | { method: string }, handler: Handler) => {
    handlers.set(typeof type === 'string' ? type : type.method, handler);
  };
  const recorder = new Proxy({} as ProtocolConnection, {
    get: (_, name) => (name === 'onRequest' || name === 'onNotification' ? record : ignore),
  });
  const connection = createConnection(() => recorder, {
    shutdownReceived: false,
    initialize: ignore,
    exit: ignore,
  });
  serve(connection, { defer: ignore, after: ignore, nowMs: () => 0, today: () => '2027-01-01' });
  await handlers.get('initialize')?.({
    rootUri: null,
    capabilities: { workspace: { workspaceFolders: true } },
  });
  await handlers.get('initialized')?.({});
  // Methods with `$/` belong to the transport.
  return [...handlers.keys()].filter((method) => !method.startsWith('$/'));
}

/** Returns the served methods that are requests, except those that start and end the server. */
export async function servedRequests(): Promise<string[]> {
  const others = /\/did[A-Z]|^(regionwise\/trust|initialize|initialized|shutdown|exit)$/;
  return (await servedMethods()).filter((method) => !others.test(method));
}
