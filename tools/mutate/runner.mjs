// Runs tests in a planted copy. Each process has a group of its own, so that it can be stopped with all that it has started.
import { fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { v8Flags } from '../v8-flags.cjs';
import { takeChanged } from './changed.mjs';

/** No test file and no phase takes so long without a bug. */
const longestSeconds = 1800;

export function runnerIn({ folder, activeFile, changedFile, bundlePath }) {
  const options = { cwd: folder, detached: true };
  const env = {
    ...process.env,
    CASES: resolve(process.env.CASES ?? '../shared'),
    NODE_EXTRA_CA_CERTS: undefined,
  };
  let [child, childKey] = [];

  function stop() {
    try {
      if (child) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // All processes of the group have ended.
    }
    [child, childKey] = [];
  }

  /** Returns the result of a test file or a case. */
  async function runFile({ file, titles, tier }, mutant, signal) {
    // Each mutant gets a new process, because the caches hold the results of the one before.
    if (childKey !== `${tier} ${mutant}` || !child.connected) {
      start(mutant);
      childKey = `${tier} ${mutant}`;
      child = fork(join(folder, 'tools/mutate/worker.mjs'), [bundlePath, changedFile], {
        ...options,
        execArgv: v8Flags.slowTests,
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
        env: { ...env, TESTS_FOLDER: dirname(bundlePath), TESTS_TIER: tier },
      });
    }
    child.send({ file, titles, bail: mutant !== undefined });
    const [result] = await Promise.race([
      once(child, 'message', { signal }),
      once(child, 'exit', { signal }),
    ]);
    if (result?.steps) return result;
    stop();
    return { failures: ['its process ended'], steps: [] };
  }

  /** Returns the result of a phase of `.ci/run`, which is one step. */
  async function runPhase({ phase }, mutant, signal) {
    start(mutant);
    const startMs = performance.now();
    child = spawn('.ci/run', ['--all', phase], { ...options, stdio: 'ignore', env });
    const [code] = await once(child, 'exit', { signal });
    if (code !== 0) return { failures: [`it exited with ${code}`], steps: [] };
    const seconds = (performance.now() - startMs) / 1000;
    return { failures: [], steps: [{ changed: takeChanged(changedFile), seconds }] };
  }

  function start(mutant) {
    stop();
    writeFileSync(activeFile, JSON.stringify(mutant ?? null));
    takeChanged(changedFile);
  }

  /** Runs a part of the suite with the mutant of that index, or with none. It is endless if it passes the limit. */
  async function run(part, mutant, limitSeconds = longestSeconds) {
    const end = new AbortController();
    const timer = setTimeout(() => end.abort(), limitSeconds * 1000);
    try {
      return await (part.phase ? runPhase : runFile)(part, mutant, end.signal);
    } catch (error) {
      if (error.code !== 'ABORT_ERR') throw error;
      stop();
      return { failures: ['it did not end'], steps: [], isEndless: true };
    } finally {
      clearTimeout(timer);
      end.abort();
    }
  }

  return { run, stop };
}
