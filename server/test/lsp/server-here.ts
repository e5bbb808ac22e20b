/**
 * Runs a language server and its worker on the thread of the tests. A new process compiles all code again, which takes
 * longer than most tests do. The messages still pass through JSON-RPC.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { PassThrough } from 'node:stream';
import { createConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-languageserver/node';
import type { Host } from '#server/lsp/host';
import { lifeCycle } from '#server/lsp/life-cycle';
import { nodeHost } from '#server/lsp/node';
import { serve } from '#server/lsp/server';
import { WorkerProgram } from '#server/lsp/work/program';
import { testDay } from '../test-day';
import type { RunningServer } from './server-process';

/** Holds true while the code of a worker runs. */
export const insideWorker = new AsyncLocalStorage<boolean>();

/** Replaces the clock of a server. */
export interface TestClock {
  /** Gives the date, by default `testDay`. */
  readonly today?: () => string;
  /** Gives the delay that a timer really gets, or undefined if it must never fire. */
  readonly delayOf?: (delayMs: number) => number | undefined;
  /** Tells the time and runs the timers, by default as the machine does. */
  readonly time?: Pick<Host, 'after' | 'nowMs'>;
}

const realTime: Pick<Host, 'after' | 'nowMs'> = {
  after: (delayMs, task) => void setTimeout(task, delayMs).unref(),
  nowMs: nodeHost.nowMs,
};

/**
 * The server's timers of a second or more give up on something, such as a read or its worker. They would fire only on a
 * slow machine, so in tests they never do.
 */
const withoutGivingUp = (delayMs: number) => (delayMs < 1000 ? delayMs : undefined);

/** Starts a server. After `end`, none of its timers and watchers runs any more, and its jobs are cancelled. */
export function serverHere({
  today = () => testDay,
  delayOf = withoutGivingUp,
  time: { after, nowMs } = realTime,
  lacksDisk,
}: TestClock & { readonly lacksDisk?: boolean }): RunningServer {
  const [input, output] = [new PassThrough(), new PassThrough()];
  const connection = createConnection(new StreamMessageReader(input), new StreamMessageWriter(output), {
    messageStrategy: lifeCycle(),
  });
  const life = new AbortController();
  const whileAlive = (task: () => void) => () => life.signal.aborted || task();
  const soon = (task: () => void) => void setImmediate(whileAlive(task));
  // An error that nothing catches fails the test.
  const { onUncaughtError: _, readFile, listFolder, ...services } = nodeHost;
  const host: Host = {
    ...services,
    ...(!lacksDisk && readFile && listFolder && { readFile, listFolder }),
    today,
    nowMs,
    defer: (task) => services.defer(whileAlive(task)),
    after: (wantedMs, task) => {
      const delayMs = delayOf(wantedMs);
      if (delayMs !== undefined) after(delayMs, whileAlive(task));
    },
    watchFolder: (uri, onChanged) => {
      const stop = services.watchFolder?.(uri, onChanged);
      void exit.then(stop);
      return stop;
    },
    startThread: (onMessage) => {
      const program = new WorkerProgram({ defer: setImmediate, nowMs }, (message) =>
        insideWorker.run(false, soon, onMessage.bind(undefined, structuredClone(message))),
      );
      const ids = new Set<number>();
      // All these servers share the worker's caches. A job that only stood still would block the next one with its key.
      void exit.then(() => {
        for (const id of ids) program.handleMessage({ id, isGivenUp: true });
      });
      return {
        post: (message) => {
          ids.add(message.id);
          insideWorker.run(true, soon, () => program.handleMessage(structuredClone(message)));
        },
        end: () => {},
      };
    },
  };
  const exit = new Promise<number>((resolve) => life.signal.addEventListener('abort', () => resolve(0)));
  serve(connection, host);
  return { input, output, exit, end: () => life.abort() };
}
