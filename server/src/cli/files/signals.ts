const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs `work` to its end even after Ctrl-C, so that it can finish or clean up. `stopped` is aborted when a signal comes,
 * and the process ends by that signal afterwards. Repeated signals change nothing: `npx` passes each one on again.
 */
export async function holdingSignals<Result>(
  work: (stopped: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  let received: NodeJS.Signals | undefined;
  const hold = (signal: NodeJS.Signals) => {
    received ??= signal;
    controller.abort();
  };
  for (const signal of signals) process.on(signal, hold);
  try {
    return await work(controller.signal);
  } finally {
    for (const signal of signals) process.off(signal, hold);
    if (received !== undefined) process.kill(process.pid, received);
  }
}
