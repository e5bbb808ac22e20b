import { execFileSync, type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { buildSync } from 'esbuild';
import { nodeFlags } from '../node-flags';
import { onTestDay } from '../test-day';
import type { Errand, ThreadData } from './command-thread';
import type { Outcome } from './in-process';

export type { Outcome };

export interface RunOptions {
  readonly stdin?: string | Buffer;
  readonly env?: Readonly<Record<string, string>>;
  /** As a user whom permissions hold back, also where the tests run as root. */
  readonly humbly?: boolean;
  /** In a process of its own, as a shell starts it. */
  readonly alone?: boolean;
}

/** A command that has not ended by then hangs. On a busy machine, a slow test may get only a tenth of a core. */
const patienceMs = 900_000;

const commandFlags = [...nodeFlags, onTestDay];

/** Makes root become `nobody`. That happens inside Node, which may be installed where only root can read it. */
const asNobody =
  '--import=data:text/javascript,process.setgroups([]);process.setgid(65534);process.setuid(65534)';

/** The `bin` of an installed package. With it, every command runs through that, in a process of its own. */
const installed = process.env.REGIONWISE_BIN;

/** Removes the lines that a command prints after five seconds, because a busy machine brings them into any run. */
export function withoutProgress({ code, out, err }: Outcome): Outcome {
  return { code, out, err: err.replace(/^.+: \d+ (?:s …|%)\n/gm, '') };
}

function outcomeOf({ status, stdout, stderr }: SpawnSyncReturns<Buffer>): Outcome {
  return withoutProgress({ code: status, out: stdout.toString('utf8'), err: stderr.toString('utf8') });
}

/** The thread that runs commands, as one bundle. */
function builtThread(): string {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-cli-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const outfile = join(folder, 'thread.cjs');
  buildSync({
    entryPoints: ['server/test/cli/command-thread.ts'],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    mainFields: ['module', 'main'],
    define: { REGIONWISE_VERSION: '"1.2.3"' },
    logLevel: 'error',
  });
  return outfile;
}

let command = installed;

/** A copy of the command as it ships, in a folder that any user may be given. */
export function builtCommand(): string {
  if (command !== undefined) return command;
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-cli-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  chmodSync(folder, 0o755);
  for (const path of ['server/bin', 'dist/cli.cjs', 'dist/server.js', 'dist/package.json'])
    cpSync(path, join(folder, path), { recursive: true });
  command = join(folder, 'server/bin/regionwise.mjs');
  return command;
}

let thread: MessagePort | undefined;

function commandThread(): MessagePort {
  if (thread !== undefined) return thread;
  const { port1, port2 } = new MessageChannel();
  const workerData: ThreadData = { errands: port2 };
  new Worker(builtThread(), { workerData, transferList: [port2] }).unref();
  port1.unref();
  thread = port1;
  return port1;
}

/** Runs the command in a thread that is there already, and waits for it. */
export function runInThread(errand: Omit<Errand, 'done'>): Outcome {
  const port = commandThread();
  const done = new Int32Array(new SharedArrayBuffer(4));
  port.postMessage({ ...errand, done });
  Atomics.wait(done, 0, 0, patienceMs);
  const outcome = receiveMessageOnPort(port)?.message as Outcome | undefined;
  return outcome ?? { code: null, out: '', err: 'the command did not end' };
}

/** A folder of its own with files in it, and the command run there as a user runs it. */
export class Desk {
  readonly folder = mkdtempSync(join(tmpdir(), 'regionwise-desk-'));

  /** Writes files, folders made as needed. */
  write(files: Readonly<Record<string, string | Buffer>>): this {
    for (const [path, content] of Object.entries(files)) {
      const file = join(this.folder, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, content);
    }
    return this;
  }

  run(
    args: readonly string[],
    { stdin = '', env = {}, humbly = false, alone = humbly }: RunOptions = {},
  ): Outcome {
    if (!alone && installed === undefined) {
      return runInThread({ args, cwd: this.folder, env: { LC_ALL: 'C', ...env }, stdin: Buffer.from(stdin) });
    }
    const command = builtCommand();
    const isRoot = process.getuid?.() === 0;
    if (humbly && isRoot) chmodSync(this.folder, 0o755);
    const flags = humbly && isRoot ? [...commandFlags, asNobody] : commandFlags;
    const done = spawnSync(process.execPath, [...flags, command, ...args], {
      cwd: this.folder,
      input: stdin,
      env: { PATH: process.env.PATH, LC_ALL: 'C', ...env },
      maxBuffer: 256 * 1024 * 1024,
      timeout: patienceMs,
    });
    return outcomeOf(done);
  }

  /** The same through a shell, the command as `regionwise`. */
  shell(script: string, { shell = 'sh' }: { readonly shell?: 'sh' | 'bash' } = {}): Outcome {
    const text = `regionwise() { "${process.execPath}" '${commandFlags.join("' '")}' "${builtCommand()}" "$@"; }\n${script}`;
    const done = spawnSync(shell, ['-c', text], {
      cwd: this.folder,
      env: { PATH: process.env.PATH, LC_ALL: 'C' },
      timeout: patienceMs,
      maxBuffer: 64 * 1024 ** 2,
    });
    return outcomeOf(done);
  }

  /** Runs git in the folder, whatever the user's identity is. Throws if it fails. */
  git(...args: string[]): this {
    const settings = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false'];
    execFileSync('git', [...settings.flatMap((one) => ['-c', one]), ...args], {
      cwd: this.folder,
      stdio: 'pipe',
    });
    return this;
  }

  clear(): void {
    // Windows keeps a folder busy for a moment after the process that ran in it has ended.
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export { cleanTopologyText, topologyText } from '../report/fixture';
