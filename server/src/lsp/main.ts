import { today } from '../today';
import { serve } from './server';
import { workerName } from './work/messages';
import { WorkerProgram } from './work/program';

/** True in Node and in Electron. A browser's worker has no `process`. */
const inNode = typeof process === 'object' && process.versions?.node !== undefined;

declare const self: { readonly location: { readonly hash: string } };
const isWorker = inNode ? process.argv.includes(workerName) : self.location.hash === `#${workerName}`;

/** This is the entry point of both the server and its worker. Each loads only the transport for its runtime. */
if (isWorker) {
  // The program is passed in: the bundler keeps all the code that an `import()` reaches, used or not.
  void (inNode ? import('./work/node') : import('./work/browser')).then(({ work }) => work(WorkerProgram));
} else {
  void (inNode ? import('./node') : import('./browser')).then(({ open }) => {
    const { connection, host } = open();
    serve(connection, { ...host, today });
  });
}
