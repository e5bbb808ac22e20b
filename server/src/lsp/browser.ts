import { BrowserMessageReader, BrowserMessageWriter, createConnection } from 'vscode-languageserver/browser';
import type { ServerRuntime } from './host';
import { lifeCycle } from './life-cycle';
import { type FromWorker, type ToWorker, workerName } from './work/messages';

/** The part of a web worker's global scope that the connection uses. */
declare const self: ConstructorParameters<typeof BrowserMessageReader>[0] &
  ConstructorParameters<typeof BrowserMessageWriter>[0] & { readonly location: { readonly href: string } };

/** The part of the browser's `Worker` API that this file uses. */
declare const Worker: new (
  url: string,
) => {
  onmessage: ((event: { readonly data: FromWorker }) => void) | null;
  onerror: ((event: { readonly message: string }) => void) | null;
  postMessage(message: ToWorker): void;
  terminate(): void;
};

/** Returns the connection and the host for a language server that runs as a web worker, for VS Code in a browser. */
export function open(): ServerRuntime {
  return {
    connection: createConnection(new BrowserMessageReader(self), new BrowserMessageWriter(self), {
      messageStrategy: lifeCycle(),
    }),
    host,
  };
}

/** The timers and threads that the server uses. A browser has no file system and no git. */
const host: ServerRuntime['host'] = {
  // Wait two turns of the event loop, so that the connection handles a queued message first.
  defer: (task) => setTimeout(() => setTimeout(task, 0), 0),
  after: (delayMs, task) => setTimeout(task, delayMs),
  nowMs: () => performance.now(),
  startThread: (onMessage, onEnd) => {
    // The worker loads this same script, and the URL's fragment makes it run as the worker.
    const worker = new Worker(`${self.location.href}#${workerName}`);
    worker.onmessage = ({ data }) => onMessage(data);
    worker.onerror = ({ message }) => onEnd(message);
    return { post: (message) => worker.postMessage(message), end: () => worker.terminate() };
  },
};
