/** This is the entry point of both the language server and its worker, the thread that runs slow jobs. */

import { today } from '../today';
import { serve } from './server';
import { workerName } from './work/messages';
import { WorkerProgram } from './work/program';

/** True in Node and in Electron. A browser's worker has no `process`. */
const inNode = typeof process === 'object' && process.versions?.node !== undefined;

declare const self: { readonly location: { readonly hash: string } };
const isWorker = inNode ? process.argv.includes(workerName) : self.location.hash === `#${workerName}`;

/** Start the worker or the server. Each loads only the transport for its runtime. */
if (isWorker) {
  // `WorkerProgram` is imported statically and passed in. If the transports imported it, the bundler would keep all
  // the code that it can reach, used or not.
  void (inNode ? import('./work/node') : import('./work/browser')).then(({ work }) => work(WorkerProgram));
} else {
  void (inNode ? import('./node') : import('./browser')).then(({ open }) => {
    const { connection, host } = open();
    serve(connection, { ...host, today });
  });
}
