import type { FromWorker, ToWorker } from './messages';
import type { WorkerProgram } from './program';

/** The part of a web worker's global scope that is used here. */
declare const self: {
  onmessage: ((event: { readonly data: ToWorker }) => void) | null;
  postMessage(message: FromWorker): void;
};

/** The part of a channel that is used here. */
declare const MessageChannel: new () => {
  readonly port1: { onmessage: (() => void) | null };
  readonly port2: { postMessage(message: null): void };
};

/** The worker as a worker of a worker, where the server runs in a browser. */
export function work(Program: typeof WorkerProgram): void {
  const host = { defer: deferByMessage(), nowMs: () => performance.now() };
  const program = new Program(host, (message) => self.postMessage(message));
  self.onmessage = ({ data }) => program.hear(data);
}

/** A timer would lose 4 ms after each slice: browsers hold back timers that follow one another. */
function deferByMessage(): (task: () => void) => void {
  const tasks: (() => void)[] = [];
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => tasks.shift()?.();
  return (task) => {
    tasks.push(task);
    port2.postMessage(null);
  };
}
