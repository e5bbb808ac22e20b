/** Runs a built language server in a process of its own, as an editor does. */

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Readable, Writable } from 'node:stream';
import { nodeFlags } from '../node-flags';

export interface RunningServer {
  readonly input: Writable;
  readonly output: Readable;
  /** Resolves to the exit code. */
  readonly exit: Promise<number | null>;
  readonly pid?: number | undefined;
  /** Ends a server that shares the process of the tests. The notification `exit` would end that whole process. */
  readonly end?: () => void;
}

/** Starts the script with `args` and `--stdio`. Throws if it has not been built. */
export function serverProcess(script: string, args: readonly string[]): RunningServer {
  if (!existsSync(script)) throw new Error(`${script} is missing: run \`npm run build\``);
  const child = spawn(process.execPath, [...nodeFlags, script, ...args, '--stdio'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exit = new Promise<number | null>((resolve) => child.on('exit', resolve));
  return { input: child.stdin, output: child.stdout, exit, pid: child.pid };
}
