/**
 * `npm run cases -- RUNNER FOLDER…` runs folders of acceptance cases from one queue. Each core keeps the command in a
 * thread, because a first simulation costs three times as much as a later one. Exit code 1 where a case fails.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { isMainThread, parentPort, threadId } from 'node:worker_threads';
import { runInProcess } from '../../server/test/cli/in-process';
import { runPool } from '../threads/pool';

interface Work {
  readonly runner: string;
  readonly folder: string;
  /** The folder of the threads' sockets. */
  readonly sockets: string;
}

interface Done {
  readonly ok: boolean;
  readonly text: string;
}

async function main([runner = '', ...folders]: readonly string[]): Promise<void> {
  const sockets = mkdtempSync(join(tmpdir(), 'regionwise-cases-'));
  const works = folders.map((folder) => ({ runner, folder, sockets }));
  await runPool<Work, Done>(process.argv[1] ?? '', availableParallelism(), works, ({ ok, text }) => {
    process.stdout.write(text);
    if (!ok) process.exitCode = 1;
  });
  rmSync(sockets, { recursive: true });
}

function runFolder({ runner, folder, sockets }: Work): void {
  const socket = join(sockets, `${threadId}-${basename(folder)}`);
  const server = createServer({ allowHalfOpen: true }, (connection) => {
    const chunks: Buffer[] = [];
    connection.on('data', (chunk) => chunks.push(chunk));
    connection.on('end', async () => {
      connection.end(JSON.stringify(await runInProcess(JSON.parse(Buffer.concat(chunks).toString()))));
    });
  });
  server.listen(socket, () => {
    const args = [runner, folder, '--cli', `node ${resolve('tools/cases/client.cjs')} ${socket}`];
    // Node reads these certificates at each start, which then takes twice as long. No case needs them.
    const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
    execFile(process.execPath, args, { env }, (error, out, err) => {
      server.close();
      parentPort?.postMessage({
        ok: error === null,
        text: `${basename(folder)}: ${out}${err}`,
      } satisfies Done);
    });
  });
}

if (isMainThread) void main(process.argv.slice(2));
else parentPort?.on('message', runFolder);
