import { strict as assert } from 'node:assert';
import { runInNewContext } from 'node:vm';
import { buildSync } from 'esbuild';

/** A stand-in for every function and value of the `vscode` module. */
const editor: unknown = new Proxy(() => editor, { get: () => editor });

/** Behaves like the LSP library's client, which checks its state and takes the connection some microtasks later. */
class Client {
  private isRunning = true;
  onNotification(): void {}
  onRequest(): void {}
  async start(): Promise<void> {}

  async dispose(): Promise<void> {
    this.isRunning = false;
  }

  async sendRequest(): Promise<void> {
    if (!this.isRunning) return;
    await microtasks(3);
    if (!this.isRunning) throw new Error('Starting server failed');
  }
}

async function microtasks(count: number): Promise<void> {
  for (let left = count; left > 0; left--) await undefined;
}

describe('a restart of the server', () => {
  it('fails no request that the editor starts at the same moment', async () => {
    const { outputFiles } = buildSync({
      entryPoints: ['extension/src/client.ts'],
      bundle: true,
      format: 'cjs',
      external: ['vscode'],
      write: false,
    });
    const scope = { module: {}, require: () => editor, setTimeout, TextDecoder };
    const ServerConnection = runInNewContext(
      `${outputFiles[0]?.text}; module.exports.ServerConnection`,
      scope,
    );
    for (const delay of [0, 1, 2, 3, 4, 5, 6]) {
      const session = new ServerConnection({}, async () => new Client());
      const client: Client = await session.start();
      const request = microtasks(delay).then(() => client.sendRequest());
      await assert.doesNotReject(Promise.all([request, session.restart()]));
      assert.notEqual(await session.start(), client);
    }
  });
});
