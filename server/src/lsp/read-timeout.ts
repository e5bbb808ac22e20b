import type { Host } from './host';

/** The longest time that a request waits for one file or folder. Even a busy remote disk answers sooner. */
const waitMostMs = 10_000;

/** Waits for a read. If it takes too long, calls `giveUp` and ends the wait. */
export async function waitWithTimeout(host: Host, reading: Promise<void>, giveUp: () => void): Promise<void> {
  const late = new Promise<'late'>((resume) => host.after(waitMostMs, () => resume('late')));
  if ((await Promise.race([reading, late])) === 'late') giveUp();
}
