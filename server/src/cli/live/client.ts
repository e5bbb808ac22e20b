/**
 * This HTTP client is the only code of Regionwise that uses a network. It sends GET requests to one address, one at a
 * time.
 */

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
  /** The time limit of each request, up to the end of its reply. */
  readonly timeoutSeconds: number;
}

/** The error that aborts reading from a server. `readLive` catches it and returns its problem as a value. */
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
/** The number of characters that are masked. It is far longer than an excerpt, so that no secret is cut before masking. */
const maskedLength = 2 ** 20;
/** The longest delay that a Node timer supports. */
const timeoutMsMost = 2 ** 31 - 1;

/** Returns the message for a system, TLS or HTTP error code. Returns undefined for any other error, which is a bug. */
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

  /**
   * Returns the reply, whatever its status. Tries three times on transient errors. Throws `LiveError` if there is no
   * reply.
   */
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

  /** Returns an error about this server, with `{address}` filled in. */
  error(template: Template, args: Arguments = {}): LiveError {
    return new LiveError(message(template, { address: this.endpoint.address, ...args }));
  }

  /** Returns the error for a reply that `server` (PD or Prometheus) would not normally send. */
  unexpected({ path: whole, status, text }: Reply, server: string): LiveError {
    const { prefix } = this.endpoint;
    const path = whole.replace(/\?.*/, '');
    if (status >= 300 && status < 400) return this.error(messages.redirect, { status });
    if (status === 401 || status === 403) return this.error(messages.denied, { status, prefix });
    if (status === 200 || status === 404) return this.error(messages.otherServer, { path, server });
    return this.error(messages.status, { path, status, text: this.excerpt(text) });
  }

  /** Returns the beginning of a text from the server, with secrets masked. */
  excerpt(text: string): string {
    return masked(text.trim().slice(0, maskedLength), this.endpoint.secrets).slice(0, excerptLength);
  }

  close(): void {
    this.agent?.destroy();
  }

  private async send(path: string): Promise<Reply> {
    const { address, authorization } = this.endpoint;
    const { tls, timeoutSeconds: seconds } = this.options;
    // Load these modules lazily, so that they do not slow the start of other commands.
    const http = address.startsWith('https:') ? await import('node:https') : await import('node:http');
    // Use a private agent: environment variables can give Node's global agent a proxy, or disable certificate checks.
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
