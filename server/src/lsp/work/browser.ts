import type { FromWorker, ToWorker } from './messages';
import type { WorkerProgram } from './program';

/** The part of a web worker's global scope that this file uses. */
declare const self: {
  onmessage: ((event: { readonly data: ToWorker }) => void) | null;
  postMessage(message: FromWorker): void;
};

/** The part of the browser's `MessageChannel` API that this file uses. */
declare const MessageChannel: new () => {
  readonly port1: { onmessage: (() => void) | null };
  readonly port2: { postMessage(message: null): void };
};

/**
 * Runs the program that handles slow jobs. In a browser, the language server is itself a web worker. It starts a second
 * worker, which runs this function.
 */
export function work(Program: typeof WorkerProgram): void {
  const host = { defer: deferByMessage(), nowMs: () => performance.now() };
  const program = new Program(host, (message) => self.postMessage(message));
  self.onmessage = ({ data }) => program.handleMessage(data);
}

/**
 * Returns a function that runs a task in a later turn of the event loop. It uses a message channel, because browsers
 * delay each nested timer by 4 ms.
 */
function deferByMessage(): (task: () => void) => void {
  const tasks: (() => void)[] = [];
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => tasks.shift()?.();
  return (task) => {
    tasks.push(task);
    port2.postMessage(null);
  };
}
