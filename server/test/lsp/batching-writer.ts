import type { Writable } from 'node:stream';
import { AbstractMessageWriter, type Message, type MessageWriter } from 'vscode-jsonrpc/node';

/**
 * Writes all messages that a test sends without an `await` between them in one piece. The library's writer sends them one
 * by one, so on a busy machine the server could answer a request before its cancellation had left the client.
 */
export class BatchingWriter extends AbstractMessageWriter implements MessageWriter {
  constructor(private readonly stream: Writable) {
    super();
    stream.on('error', (error) => this.fireError(error));
  }

  async write(message: Message): Promise<void> {
    const body = JSON.stringify(message);
    this.stream.cork();
    this.stream.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
    process.nextTick(() => this.stream.uncork());
  }

  end(): void {
    this.stream.end();
  }
}
