/** A server on loopback that answers as a test tells it, and keeps what it was asked. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';

export interface Reply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Without a reply, the connection is left to the handler. */
export type Handler = (request: IncomingMessage, response: ServerResponse) => Reply | undefined;

export interface TestServer {
  readonly url: string;
  readonly requests: readonly IncomingMessage[];
  readonly close: () => void;
}

export async function serve(handler: Handler, tls?: ServerOptions): Promise<TestServer> {
  const requests: IncomingMessage[] = [];
  const server = tls === undefined ? createServer() : createTlsServer(tls);
  server.on('request', (request: IncomingMessage, response: ServerResponse) => {
    requests.push(request);
    const reply = handler(request, response);
    if (reply !== undefined) response.writeHead(reply.status ?? 200, reply.headers).end(reply.body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `${tls === undefined ? 'http' : 'https'}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    close: () => server.close().closeAllConnections(),
  };
}
