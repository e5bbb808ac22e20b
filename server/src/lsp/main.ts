import { today } from '../today';
import { serve } from './server';
import { workerName } from './work/messages';
import { WorkerProgram } from './work/program';

/** Electron's processes are Node as well; a worker of a browser has no `process`. */
const inNode = typeof process === 'object' && process.versions?.node !== undefined;

declare const self: { readonly location: { readonly hash: string } };
const isWorker = inNode ? process.argv.includes(workerName) : self.location.hash === `#${workerName}`;

/** The language server and its worker: one file for both hosts, of which each loads only its own way to be reached. */
if (isWorker) {
  // The program is passed in: the bundler keeps all the code that an `import()` reaches, used or not.
  void (inNode ? import('./work/node') : import('./work/browser')).then(({ work }) => work(WorkerProgram));
} else {
  void (inNode ? import('./node') : import('./browser')).then(({ open }) => {
    const { connection, host } = open();
    serve(connection, { ...host, today });
  });
}
