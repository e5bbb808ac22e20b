/** The only code of Regionwise that uses a network. It sends GET requests to one address, one at a time. */

import type { Agent, IncomingMessage } from 'node:http';
import { type Arguments, type Message, message, printBytes, type Template } from '#core/base';
import { reasonOf } from '../../files/read-text';
import { readStream } from '../files/bounded';
import type { Endpoint } from './endpoint';
import { masked } from './mask';
import { messages } from './messages';

export interface Reply {
  readonly path: string;
  readonly status: number;
  readonly text: string;
}

export interface ClientOptions {
  /** The contents of PEM files. */
  readonly tls: { readonly ca?: Buffer; readonly cert?: Buffer; readonly key?: Buffer };
  /** For each request, to the end of its reply. */
  readonly timeoutSeconds: number;
}

/** Ends the reading of a server. `readLive` turns it into a value. */
export class LiveError extends Error {
  constructor(readonly problem: Message) {
    super(problem.template.en);
  }
}

const retryDelaysMs = [250, 1000];
const passingStatuses = [429, 502, 503, 504];
const passingReasons = ['ECONNRESET', 'EPIPE', 'EAI_AGAIN'];
const replyBytesMost = 64e6;
const excerptLength = 200;
/** Far more than an excerpt, so that no secret in it is cut before it is masked. */
const maskedLength = 2 ** 20;
/** The longest delay of a timer. */
const timeoutMsMost = 2 ** 31 - 1;

/** The message for an error code of the system, of TLS or of HTTP. Any other error is the program's own, and has none. */
export function connectionProblem(code: string): Template | undefined {
  if (!/^[A-Z][A-Z\d_]+$/.test(code)) return undefined;
  if (/CERT|SSL|TLS|SIGNATURE|_CA$|_PURPOSE$/.test(code)) return messages.tls;
  return /^(?:E(?!RR_)|HPE_|ERR_SOCKET_|ERR_STREAM_PREMATURE_CLOSE)/.test(code)
    ? messages.unreachable
    : undefined;
}

export class Client {
  private agent: Agent | undefined;

  constructor(
    private readonly endpoint: Endpoint,
    private readonly options: ClientOptions,
  ) {}

  /** The reply, whatever its status. Tries three times if a fault may pass. Throws `LiveError` if there is no reply. */
  async get(path: string): Promise<Reply> {
    for (let attempt = 0; ; attempt++) {
      const delayMs = retryDelaysMs[attempt];
      try {
        const reply = await this.send(path);
        if (delayMs === undefined || !passingStatuses.includes(reply.status)) return reply;
      } catch (error) {
        const reason = reasonOf(error);
        const template = error instanceof LiveError ? undefined : connectionProblem(reason);
        if (template === undefined) throw error;
        if (delayMs === undefined || !passingReasons.includes(reason)) throw this.error(template, { reason });
      }
      await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
  }

  /** An error about this server: `{address}` is filled in. */
  error(template: Template, args: Arguments = {}): LiveError {
    return new LiveError(message(template, { address: this.endpoint.address, ...args }));
  }

  /** The error for a reply that is not what `server` would send. */
  unexpected({ path: whole, status, text }: Reply, server: string): LiveError {
    const { prefix } = this.endpoint;
    const path = whole.replace(/\?.*/, '');
    if (status >= 300 && status < 400) return this.error(messages.redirect, { status });
    if (status === 401 || status === 403) return this.error(messages.denied, { status, prefix });
    if (status === 200 || status === 404) return this.error(messages.otherServer, { path, server });
    return this.error(messages.status, { path, status, text: this.excerpt(text) });
  }

  /** The start of a text from the server, fit to be printed. */
  excerpt(text: string): string {
    return masked(text.trim().slice(0, maskedLength), this.endpoint.secrets).slice(0, excerptLength);
  }

  close(): void {
    this.agent?.destroy();
  }

  private async send(path: string): Promise<Reply> {
    const { address, authorization } = this.endpoint;
    const { tls, timeoutSeconds: seconds } = this.options;
    // Loaded only now, so that no other command pays for them.
    const http = address.startsWith('https:') ? await import('node:https') : await import('node:http');
    // Node's global agent may obey proxy variables, and a variable may turn its check of certificates off.
    this.agent ??= new http.Agent({ keepAlive: true, maxSockets: 1, rejectUnauthorized: true, ...tls });
    const signal = AbortSignal.timeout(Math.min(seconds * 1000, timeoutMsMost));
    const options = {
      agent: this.agent,
      signal,
      headers: authorization === undefined ? {} : { authorization },
    };
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        http.get(address + path, options, resolve).on('error', reject);
      });
      const body = await readStream(response, replyBytesMost);
      if (body === undefined) throw this.error(messages.tooLong, { size: printBytes(replyBytesMost) });
      return { path, status: response.statusCode ?? 0, text: body.toString() };
    } catch (error) {
      throw signal.aborted ? this.error(messages.timeout, { seconds }) : error;
    }
  }
}
