import { existsSync, watch } from 'node:fs';
import { mkdtemp, readdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { createConnection } from 'vscode-languageserver/node';
import { listedName, nodeDisk } from '../files/node-disk';
import { readText } from '../files/read-text';
import { Git } from '../git';
import type { ServerRuntime } from './host';
import { lifeCycle } from './life-cycle';
import { workerName } from './work/messages';

/** Returns the connection and the host for a server that runs as a process, with `--stdio` or VS Code's `--node-ipc`. */
export function open(): ServerRuntime {
  // The LSP library reads the transport from the process's arguments. If there are none, default to `--stdio`.
  if (process.argv.length < 3) process.argv.push('--stdio');
  return { connection: createConnection({ messageStrategy: lifeCycle() }), host: nodeHost };
}

/** The timers, files, git and threads that the server uses. */
export const nodeHost: ServerRuntime['host'] = {
  // Wait two turns of the event loop, because the connection handles a queued message in the first turn.
  defer: (task) => setImmediate(() => setImmediate(task)),
  after: (delayMs, task) => setTimeout(task, delayMs),
  nowMs: () => performance.now(),
  // Node reports an unhandled rejection as this event too.
  onUncaughtError: (report) => process.on('uncaughtException', report),
  readFile: async (uri, maxBytes) =>
    uri.startsWith('file:') ? readText(nodeDisk, fileURLToPath(uri), maxBytes) : undefined,
  listFolder: async (uri) => {
    if (!uri.startsWith('file:')) return undefined;
    const entries = await readdir(fileURLToPath(uri), { withFileTypes: true });
    return entries.map(listedName);
  },
  watchFolder: (uri, onChanged) => {
    try {
      const watcher = watch(fileURLToPath(uri), { persistent: false }, (_, name) => {
        if (name !== null) onChanged(new URL(encodeURIComponent(name), uri).href);
      });
      // An error means that the folder no longer exists.
      watcher.on('error', () => watcher.close());
      return () => watcher.close();
    } catch {
      return undefined;
    }
  },
  writePage: async (name, text) => {
    pageFolder ??= newPageFolder();
    // The system may have cleaned its temporary files since the last page.
    if (!existsSync(await pageFolder)) pageFolder = newPageFolder();
    const path = join(await pageFolder, name);
    await writeFile(path, text);
    return { uri: pathToFileURL(path).href, path };
  },
  gitIn: (uri, programs) => new Git(fileURLToPath(uri), true, programs),
  startThread: (onMessage, onEnd) => {
    const worker = new Worker(join(__dirname, '../server/bin/server.cjs'), { argv: [workerName] });
    worker.on('message', onMessage);
    worker.on('error', ({ message }) => onEnd(message));
    worker.on('exit', (code) => onEnd(`exit code ${code}`));
    // A busy worker must not keep the process alive after the client has gone.
    worker.unref();
    return { post: (message) => worker.postMessage(message), end: () => void worker.terminate() };
  },
};

/** The temporary folder for this server's pages. It is never deleted, because a browser may still show a page. */
let pageFolder: Promise<string> | undefined;

const newPageFolder = () => mkdtemp(join(tmpdir(), 'regionwise-'));
