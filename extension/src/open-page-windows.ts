import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

/**
 * Opens a file with its default program on Windows. VS Code's `openExternal` fails there if the path has characters
 * outside ASCII (https://github.com/microsoft/vscode/issues/88273). Rejects if PowerShell fails.
 */
export async function openOnWindows(path: string): Promise<void> {
  const system = process.env.SystemRoot ?? 'C:\\Windows';
  const powerShell = join(system, 'System32', 'WindowsPowerShell', 'v1.0', 'powershell.exe');
  // The path goes through the environment, so that it needs no quoting and no code page.
  await promisify(execFile)(
    powerShell,
    ['-NoProfile', '-NonInteractive', '-Command', 'Invoke-Item -LiteralPath $env:REGIONWISE_PAGE'],
    { env: { ...process.env, REGIONWISE_PAGE: path }, windowsHide: true },
  );
}
