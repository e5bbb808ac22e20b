// Runs test files on a worker thread, which can be stopped when a mutant loops for ever.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

/** Returns the CPU time of all threads. Unlike the clock, it hardly depends on what else the machine does. */
export function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

export function runnerOf(workerData) {
  let worker;

  async function stop() {
    await worker?.terminate();
    worker = undefined;
  }

  /** Runs a file with the mutant of that index, or with none. It is endless if it uses up its CPU time or the memory. */
  async function run({ file, titles }, mutant, limitSeconds = Number.POSITIVE_INFINITY) {
    worker ??= new Worker(new URL('./worker.mjs', import.meta.url), { workerData });
    const start = cpuSeconds();
    const limit = new AbortController();
    const timer = setInterval(() => cpuSeconds() - start > limitSeconds && limit.abort(), 500);
    try {
      worker.postMessage({ file, titles, mutant });
      const [result] = await once(worker, 'message', { signal: limit.signal });
      return { file, ...result };
    } catch (error) {
      if (mutant === undefined || !['ABORT_ERR', 'ERR_WORKER_OUT_OF_MEMORY'].includes(error.code))
        throw error;
      await stop();
      return { isEndless: true };
    } finally {
      clearInterval(timer);
    }
  }

  return { run, stop };
}
