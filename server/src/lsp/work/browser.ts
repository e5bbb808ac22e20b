import type { FromWorker, ToWorker } from './messages';
import type { WorkerProgram } from './program';

/** The part of a web worker's global scope that is used here. */
declare const self: {
  onmessage: ((event: { readonly data: ToWorker }) => void) | null;
  postMessage(message: FromWorker): void;
};

/** The worker as a worker of a worker, where the server runs in a browser. */
export function work(Program: typeof WorkerProgram): void {
  const host = { defer: (task: () => void) => setTimeout(task, 0), nowMs: () => performance.now() };
  const program = new Program(host, (message) => self.postMessage(message));
  self.onmessage = ({ data }) => program.hear(data);
}
