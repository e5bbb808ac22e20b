import { type MessagePort, workerData } from 'node:worker_threads';
import { type Invocation, runInProcess } from './in-process';

/** One run of the command, for a caller that waits without an event loop. */
export interface Errand extends Invocation {
  /** The first number becomes 1 when the outcome is there. */
  readonly done: Int32Array;
}

export interface ThreadData {
  readonly errands: MessagePort;
}

const { errands } = workerData as ThreadData;

errands.on('message', async ({ done, ...invocation }: Errand) => {
  errands.postMessage(await runInProcess(invocation));
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
});
