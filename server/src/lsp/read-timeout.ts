import type { Host } from './host';

/** The longest time that a request waits for one file or folder. Even a busy remote disk answers sooner. */
const timeoutMs = 10_000;

/** Waits for a read. If it takes too long, calls `onTimeout` and ends the wait. */
export async function waitWithTimeout(
  host: Host,
  pendingRead: Promise<void>,
  onTimeout: () => void,
): Promise<void> {
  const timeout = new Promise<'late'>((resume) => host.after(timeoutMs, () => resume('late')));
  if ((await Promise.race([pendingRead, timeout])) === 'late') onTimeout();
}
