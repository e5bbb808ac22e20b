/** The three ways to run the product for a case: in this thread, in a thread that stays, and as a shell starts it. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { parentPort, Worker } from 'node:worker_threads';
import { toJson } from '#core/model';
import { printable } from '#server/cli/text/colour';
import { type Outcome, runInProcess } from '../../server/test/cli/in-process';
import { editorScreen } from './editor-screen';

/** A command, or without `args` the editor on the files of the folder. */
export interface Task {
  readonly args?: readonly string[];
  readonly cwd: string;
  /** True if the JSON of the result is wanted beside the text. */
  readonly wantsJson?: boolean;
}

export interface TaskOutcome extends Outcome {
  /** What `--format json` would have printed. It is absent if it was not wanted, or if the command had no result. */
  readonly json?: string | undefined;
}

/** Runs one task at a time. The outcome has no code if the product crashed or took longer than `limitMs`. */
export type Product = (task: Task, limitMs: number) => Promise<TaskOutcome>;

const env = { PATH: process.env.PATH, NO_COLOR: '1', LC_ALL: 'C.UTF-8' };

/** Runs the task in this thread, which nothing can interrupt. */
export async function productHere({ args, cwd, wantsJson }: Task): Promise<TaskOutcome> {
  if (args === undefined) return { code: 0, out: await editorScreen(cwd), err: '' };
  const results: object[] = [];
  const onResult = (result: object) => void results.push(result);
  const outcome = await runInProcess({ args, cwd, env, onResult });
  const [result] = results;
  return { ...outcome, json: wantsJson && result ? printable(toJson(result)) : undefined };
}

/** Runs the built command through its `bin`, with the real clock. */
export const coldProduct: Product = ({ args = [], cwd }, limitMs) =>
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
 * Keeps the product in a thread, because a first simulation costs three times as much as a later one.
 * `bundle` must call `serveTasks` when it runs as a thread.
 */
export function warmProduct(bundle: string): Product {
  let thread: Worker | undefined;
  return async (task, limitMs) => {
    thread ??= new Worker(bundle);
    thread.ref();
    thread.postMessage(task);
    try {
      const [outcome] = await once(thread, 'message', { signal: AbortSignal.timeout(limitMs) });
      thread.unref();
      return outcome as TaskOutcome;
    } catch (error) {
      await thread.terminate();
      thread = undefined;
      return { code: null, out: '', err: String(Object(error).cause ?? error) };
    }
  };
}

export function serveTasks(): void {
  parentPort?.on('message', async (task: Task) => parentPort?.postMessage(await productHere(task)));
}
