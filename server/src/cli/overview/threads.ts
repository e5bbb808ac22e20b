/** Shares the clusters of an overview among this thread and some workers. Each takes the next one that is free. */

import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { OpenedOverview } from '#core/commands';
import type { ProgressLine } from '../progress';
import type { Terminal } from '../terminal';
import { type FinishedCluster, finishCluster, type OverviewJob, openJob } from './job';

/** With fewer cores, V8's compiler and garbage collector keep the others busy already. */
const minCores = 4;

/** Each thread has its own copy of the files and of the compiled code, so their number limits the memory. */
const maxThreads = 4;

/** A new thread is slow for its first few clusters, so it pays only if it gets this many. */
const minClustersPerThread = 8;

interface Assignment {
  readonly job: OverviewJob;
  /** The index of the worker's first cluster. */
  readonly first: number;
  /** The index of the next free cluster, which all threads share. */
  readonly next: Int32Array;
}

interface Delivered {
  readonly index: number;
  readonly finished: FinishedCluster;
}

/** Returns the number of threads for some clusters, including the main one. */
export function threadsFor(clusters: number, cores: number): number {
  return cores < minCores
    ? 1
    : Math.max(1, Math.min(maxThreads, Math.floor(clusters / minClustersPerThread)));
}

/** Returns all clusters in their order. This thread redoes what a worker has left undone, for whatever reason. */
export async function finishClusters(
  opened: OpenedOverview,
  job: OverviewJob,
  { threads }: Pick<Terminal, 'threads'>,
  progress: ProgressLine,
): Promise<FinishedCluster[]> {
  const { parts } = opened;
  const done = new Map<number, FinishedCluster>();
  const report = () => progress.count(done.size, parts.length);
  const receive = ({ index, finished }: Delivered) => {
    done.set(index, finished);
    report();
  };
  // A dump of Regions may have gigabytes, which each worker would read again.
  const isShared = threads !== undefined && job.files.every(({ whole }) => whole === undefined);
  const count = isShared ? threadsFor(parts.length, threads.cores()) : 1;
  const next = new Int32Array(new SharedArrayBuffer(4)).fill(count);
  const workers = Array.from({ length: count - 1 }, (_, index) =>
    isShared ? startWorker(threads.script, { job, first: index + 1, next }, receive) : undefined,
  );
  try {
    report();
    await takeClusters(opened, { job, first: 0, next }, receive, report);
    await Promise.all(workers.map((worker) => worker?.ended));
  } finally {
    for (const worker of workers) worker?.stop();
  }
  const all: FinishedCluster[] = [];
  for (const [index, working] of parts.entries()) {
    const finished = done.get(index) ?? (await finishCluster(working, opened, job, report));
    receive({ index, finished });
    all.push(finished);
  }
  return all;
}

/** Runs the program of a worker. */
export async function workAsThread(): Promise<void> {
  const assignment: Assignment = workerData;
  const opened = openJob(assignment.job);
  if (opened.ok) await takeClusters(opened.result, assignment, (one) => parentPort?.postMessage(one));
}

async function takeClusters(
  opened: OpenedOverview,
  { job, first, next }: Assignment,
  deliver: (one: Delivered) => void,
  onStep?: () => void,
): Promise<void> {
  for (let index = first; ; index = Atomics.add(next, 0, 1)) {
    const working = opened.parts[index];
    if (working === undefined) return;
    deliver({ index, finished: await finishCluster(working, opened, job, onStep) });
    // The pause lets the main thread count what the workers have sent.
    await new Promise((resolve) => setImmediate(resolve));
  }
}

function startWorker(script: string, assignment: Assignment, receive: (one: Delivered) => void) {
  try {
    const worker = new Worker(script, { argv: ['overview'], workerData: assignment });
    worker.on('message', receive).on('error', () => undefined);
    return {
      ended: new Promise((resolve) => worker.once('exit', resolve)),
      stop: () => void worker.terminate(),
    };
  } catch {
    // Node's permission model can forbid threads.
    return undefined;
  }
}
