import { parentPort } from 'node:worker_threads';
import { type ToWorker, workerName } from './messages';
import type { WorkerProgram } from './program';

/** Runs the program that handles slow jobs, in a Node worker thread. */
export function work(Program: typeof WorkerProgram): void {
  const port = parentPort;
  if (port === null) throw new Error(`${workerName} is no process of its own`);
  const host = { defer: setImmediate, nowMs: () => performance.now() };
  const program = new Program(host, (message) => port.postMessage(message));
  port.on('message', (message: ToWorker) => program.handleMessage(message));
}
