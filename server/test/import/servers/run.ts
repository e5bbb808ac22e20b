import { execFile } from 'node:child_process';
import { builtCommand, type Desk, type Outcome, withoutProgress } from '../../cli/command';
import { nodeFlags } from '../../node-flags';

/** The time limit of a test or a command. It finds one that hangs, and leaves room for a busy machine. */
export const patienceMs = 300_000;

/** Runs the command in its own process without blocking this one, whose servers must answer it. */
export function run(desk: Desk, args: readonly string[], env: Record<string, string> = {}): Promise<Outcome> {
  const options = { cwd: desk.folder, env: { LC_ALL: 'C', ...env }, timeout: patienceMs };
  return new Promise((resolve) => {
    const child = execFile(
      process.execPath,
      [...nodeFlags, builtCommand(), ...args],
      options,
      (_, out, err) => resolve(withoutProgress({ code: child.exitCode, out, err })),
    );
  });
}
