/**
 * This HTTP client is the only code of Regionwise that uses a network. `import` reads PD and Prometheus with it, and
 * `why` reads PD. It sends GET requests to one address, one at a time.
 */

import type { Agent, IncomingMessage } from 'node:http';
import { type Message, type MessageArguments, message, printBytes, type Template } from '#core/base';
import { errorCodeOrMessage } from '../../files/read-text';
import { readStream } from '../files/bounded';
import type { Endpoint } from './endpoint';
import { maskSecrets } from './mask';
import { messages } from './messages';

export interface HttpReply {
  /** The path of the request, with its query. */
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

/** The error that aborts reading from a server. `readLive` catches it and returns `problem` as an ordinary result. */
export class LiveError extends Error {
  constructor(readonly problem: Message) {
    super(problem.template.en);
  }
}

const retryDelaysMs = [250, 1000];
const transientStatuses = [429, 502, 503, 504];
const transientErrorCodes = ['ECONNRESET', 'EPIPE', 'EAI_AGAIN'];
const maxReplyBytes = 64e6;
/** The number of characters of a reply that an error message quotes. */
const excerptLength = 200;
/**
 * The number of leading characters of a reply that are searched for secrets. It is far larger than an excerpt, so that
 * a secret that crosses the excerpt's end is still found and masked.
 */
const maskingWindowLength = 2 ** 20;
/** The longest delay that a Node timer supports. */
const maxTimeoutMs = 2 ** 31 - 1;

/** Returns the message for a system, TLS or HTTP error code. Returns undefined for any other error, which is a bug. */
export function connectionProblem(code: string): Template | undefined {
  if (!/^[A-Z][A-Z\d_]+$/.test(code)) return undefined;
  if (/CERT|SSL|TLS|SIGNATURE|_CA$|_PURPOSE$/.test(code)) return messages.tls;
  return /^(?:E(?!RR_)|HPE_|ERR_SOCKET_|ERR_STREAM_PREMATURE_CLOSE)/.test(code)
    ? messages.unreachable
    : undefined;
}

export class HttpClient {
  private agent: Agent | undefined;

  constructor(
    private readonly endpoint: Endpoint,
    private readonly options: ClientOptions,
  ) {}

  /**
   * Returns the reply, whatever its status. Tries three times on transient errors. Throws `LiveError` if there is no
   * reply.
   */
  async get(path: string): Promise<HttpReply> {
    for (let attempt = 0; ; attempt++) {
      // The delay is undefined in the last attempt.
      const delayMs = retryDelaysMs[attempt];
      try {
        const reply = await this.send(path);
        if (delayMs === undefined || !transientStatuses.includes(reply.status)) return reply;
      } catch (error) {
        const reason = errorCodeOrMessage(error);
        const template = error instanceof LiveError ? undefined : connectionProblem(reason);
        if (template === undefined) throw error;
        if (delayMs === undefined || !transientErrorCodes.includes(reason))
          throw this.error(template, { reason });
      }
      await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
  }

  /** Returns an error about this server, with `{address}` filled in. */
  error(template: Template, args: MessageArguments = {}): LiveError {
    return new LiveError(message(template, { address: this.endpoint.address, ...args }));
  }

  /** Returns the error for a reply that `server` (PD or Prometheus) would not normally send. */
  unexpectedReplyError({ path: pathWithQuery, status, text }: HttpReply, server: string): LiveError {
    const { variablePrefix } = this.endpoint;
    const path = pathWithQuery.replace(/\?.*/, '');
    if (status >= 300 && status < 400) return this.error(messages.redirect, { status });
    if (status === 401 || status === 403)
      return this.error(messages.denied, { status, prefix: variablePrefix });
    if (status === 200 || status === 404) return this.error(messages.otherServer, { path, server });
    return this.error(messages.unexpectedStatus, { path, status, text: this.excerpt(text) });
  }

  /** Returns the beginning of a text from the server, with secrets masked. */
  excerpt(text: string): string {
    return maskSecrets(text.trim().slice(0, maskingWindowLength), this.endpoint.secrets).slice(
      0,
      excerptLength,
    );
  }

  close(): void {
    this.agent?.destroy();
  }

  private async send(path: string): Promise<HttpReply> {
    const { address, authorization } = this.endpoint;
    const { tls, timeoutSeconds: seconds } = this.options;
    // Load these modules lazily, so that they do not slow the start of other commands.
    const http = address.startsWith('https:') ? await import('node:https') : await import('node:http');
    // Use a private agent: environment variables can give Node's global agent a proxy, or disable certificate checks.
    this.agent ??= new http.Agent({ keepAlive: true, maxSockets: 1, rejectUnauthorized: true, ...tls });
    const signal = AbortSignal.timeout(Math.min(seconds * 1000, maxTimeoutMs));
    const options = {
      agent: this.agent,
      signal,
      headers: authorization === undefined ? {} : { authorization },
    };
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        http.get(address + path, options, resolve).on('error', reject);
      });
      const body = await readStream(response, maxReplyBytes);
      if (body === undefined) throw this.error(messages.tooLong, { size: printBytes(maxReplyBytes) });
      return { path, status: response.statusCode ?? 0, text: body.toString() };
    } catch (error) {
      throw signal.aborted ? this.error(messages.timeout, { seconds }) : error;
    }
  }
}
