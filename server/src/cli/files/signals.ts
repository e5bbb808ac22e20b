const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs `work` to completion even after Ctrl-C, so that it can finish or clean up. A signal aborts `stopped`, and is
 * raised again once `work` ends. Repeated signals are ignored, because `npx` forwards each signal a second time.
 */
export async function withDeferredSignals<Result>(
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
