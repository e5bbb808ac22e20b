/** The two ways to run the command: in a thread that stays, and in a new process, as a shell starts it. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { parentPort, Worker } from 'node:worker_threads';
import { type Invocation, type Outcome, runInProcess } from '../../server/test/cli/in-process';

/** Runs one command at a time. The outcome has no code if the command crashed or took longer than `limitMs`. */
export type Command = (invocation: Invocation, limitMs: number) => Promise<Outcome>;

/** Runs the built command through its `bin`. */
export const coldCommand: Command = ({ args, cwd, env }, limitMs) =>
  new Promise((done) => {
    const argv = [resolve('server/bin/regionwise.mjs'), ...args];
    const options = { cwd, env, timeout: limitMs, maxBuffer: Number.POSITIVE_INFINITY };
    const child = execFile(process.execPath, argv, options, (error, out, err) => {
      const code = child.exitCode;
      done({ code, out, err: code === null ? String(error) : err });
    });
    child.stdin?.end();
  });

/**
 * Keeps the command in a thread, because a first simulation costs three times as much as a later one.
 * `bundle` must call `serveCommands` when it runs as a thread.
 */
export function warmCommand(bundle: string): Command {
  let thread: Worker | undefined;
  return async (invocation, limitMs) => {
    thread ??= new Worker(bundle);
    thread.ref();
    thread.postMessage(invocation);
    try {
      const [outcome] = await once(thread, 'message', { signal: AbortSignal.timeout(limitMs) });
      thread.unref();
      return outcome as Outcome;
    } catch (error) {
      await thread.terminate();
      thread = undefined;
      return { code: null, out: '', err: String(Object(error).cause ?? error) };
    }
  };
}

export function serveCommands(): void {
  parentPort?.on('message', async (invocation: Invocation) => {
    parentPort?.postMessage(await runInProcess(invocation));
  });
}
