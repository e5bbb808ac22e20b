const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs `task` to completion even after Ctrl-C, so that it can finish or clean up. A process signal aborts the
 * `AbortSignal` that `task` receives, and is raised again once `task` ends. Repeated signals are ignored, because
 * `npx` forwards each signal a second time.
 */
export async function withDeferredSignals<Result>(
  task: (abortSignal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  let firstSignal: NodeJS.Signals | undefined;
  const deferSignal = (signal: NodeJS.Signals) => {
    firstSignal ??= signal;
    controller.abort();
  };
  for (const signal of signals) process.on(signal, deferSignal);
  try {
    return await task(controller.signal);
  } finally {
    for (const signal of signals) process.off(signal, deferSignal);
    if (firstSignal !== undefined) process.kill(process.pid, firstSignal);
  }
}
