import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** The folder into which tools/ci/setup-editor.sh installs the editor. */
const cache =
  process.env.REGIONWISE_E2E_CACHE ??
  join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'regionwise-e2e');
const nodeFolder = join(cache, 'node-24/node_modules/.bin');
const modules = join(cache, 'code-server-4.139.1/node_modules');
const codeServer = join(modules, '.bin/code-server');

/**
 * The built-in extensions that the walks need: the languages of our files, the preview of Markdown and the themes. The
 * ninety others would be scanned, and a dozen of them started, at each load of the window.
 */
const builtIns = [
  'ini',
  'json',
  'log',
  'markdown-basics',
  'markdown-language-features',
  'shellscript',
  'sql',
  'theme-defaults',
  'theme-seti',
  'yaml',
];

/**
 * The settings that make VS Code behave the same on every machine, without prompts or popups. The folder stays
 * untrusted, because the extension must work in an untrusted folder.
 */
const settings = {
  // No walk uses the breadcrumbs, the command center, the layout buttons or the local history, and each costs CPU.
  'breadcrumbs.enabled': false,
  'chat.disableAIFeatures': true,
  'editor.cursorBlinking': 'solid',
  'editor.experimental.asyncTokenization': false,
  'editor.fontSize': 13,
  'editor.minimap.enabled': false,
  'editor.stickyScroll.enabled': false,
  'explorer.autoReveal': false,
  'extensions.autoCheckUpdates': false,
  'extensions.ignoreRecommendations': true,
  'files.autoSave': 'off',
  'git.enabled': false,
  // Otherwise the editor looks for the listening ports of all other programs on the machine, and offers to open them.
  'remote.autoForwardPorts': false,
  'security.workspace.trust.banner': 'never',
  'security.workspace.trust.startupPrompt': 'never',
  'telemetry.telemetryLevel': 'off',
  'testing.automaticallyOpenTestResults': 'neverOpen',
  'update.mode': 'none',
  'window.commandCenter': false,
  'workbench.colorTheme': 'Default Light Modern',
  // Without a GPU, rounded corners and shadows are slow to draw.
  'workbench.experimental.modernUI': false,
  'workbench.shadows': false,
  // A newly loaded webview takes the focus, which would close the list that a step is about to use.
  'workbench.quickOpen.closeOnFocusLost': false,
  'workbench.layoutControl.enabled': false,
  'workbench.localHistory.enabled': false,
  'workbench.reduceMotion': 'on',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
};

const closeAll = ['notifications.clearAll', 'workbench.action.closeAllEditors'];

/** An unsaved file would keep its editor open. The explorer comes last, so its focus shows that all is done. */
const reset = [
  'workbench.action.closeQuickOpen',
  'workbench.action.files.saveFiles',
  'regionwise.clearSimulation',
  ...closeAll,
  'workbench.action.closePanel',
  'workbench.files.action.focusFilesExplorer',
];

/** The shortcuts of `Workbench.closeAll` and `Workbench.reset`. The walks use them often, and the palette is slow to open. */
const keybindings = [
  { key: 'ctrl+alt+f9', command: 'runCommands', args: { commands: closeAll } },
  { key: 'ctrl+alt+f10', command: 'runCommands', args: { commands: reset } },
];

/** A running VS Code with the extension installed, on a copy of the samples. */
export interface Editor {
  readonly url: string;
  /** The open folder. Tests may change its files. */
  readonly workspace: string;
  /** Returns the text of the extension's output channel. */
  readonly log: () => string;
  readonly stop: () => Promise<void>;
}

/** Installs a .vsix into a fresh profile, and serves VS Code with it on the loopback address. */
export async function startEditor(vsix: string, samples: string): Promise<Editor> {
  if (!existsSync(codeServer)) throw new Error(`${codeServer} is missing: run tools/ci/setup-editor.sh`);
  const home = mkdtempSync(join(tmpdir(), 'regionwise-e2e-'));
  const workspace = join(home, 'samples');
  cpSync(samples, workspace, { recursive: true });
  mkdirSync(join(home, 'user/User'), { recursive: true });
  writeFileSync(join(home, 'user/User/settings.json'), JSON.stringify(settings));
  writeFileSync(join(home, 'user/User/keybindings.json'), JSON.stringify(keybindings));
  writeFileSync(join(home, 'config.yaml'), '');
  mkdirSync(join(home, 'built-in'));
  for (const name of builtIns)
    symlinkSync(join(modules, 'code-server/lib/vscode/extensions', name), join(home, 'built-in', name));

  const profile = [
    ['--config', join(home, 'config.yaml')],
    ['--user-data-dir', join(home, 'user')],
    ['--extensions-dir', join(home, 'extensions')],
    ['--builtin-extensions-dir', join(home, 'built-in')],
  ].flat();
  const env = { ...process.env, PATH: `${nodeFolder}:${process.env.PATH}` };
  try {
    execFileSync(codeServer, [...profile, '--install-extension', vsix], { env, stdio: 'pipe' });
  } catch (error) {
    rmSync(home, { recursive: true, force: true });
    throw error;
  }

  const port = await freePort();
  const flags = ['--auth', 'none', '--bind-addr', `127.0.0.1:${port}`];
  const quiet = ['--disable-telemetry', '--disable-update-check'];
  // Start a separate process group, so that stopping it also stops its children and no other process.
  const child = spawn(codeServer, [...profile, ...flags, ...quiet, workspace], { env, detached: true });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
  }
  const stop = async (): Promise<void> => {
    await killProcessGroup(child);
    rmSync(home, { recursive: true, force: true });
  };
  const origin = `http://127.0.0.1:${port}`;
  try {
    await waitUntilServing(`${origin}/healthz`, child);
  } catch (error) {
    await stop();
    throw new Error(`${String(error)}\n${output}`);
  }
  return {
    url: `${origin}/?folder=${workspace}`,
    workspace,
    log: () => readLogs(join(home, 'user/logs')),
    stop,
  };
}

/** Returns the concatenated text of all Regionwise logs below the folder. */
function readLogs(folder: string): string {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /regionwise[^/]*\.log$/i.test(path))
    .map((path) => readFileSync(join(folder, path), 'utf8'))
    .join('');
}

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  if (address === null || typeof address === 'string') throw new Error('no port');
  return address.port;
}

async function waitUntilServing(url: string, child: ChildProcess): Promise<void> {
  for (let attempt = 0; attempt < 360; attempt += 1) {
    if (child.exitCode !== null) throw new Error(`code-server ended with ${child.exitCode}`);
    const answer = await fetch(url).catch(() => undefined);
    if (answer?.ok) return;
    await sleep(500);
  }
  throw new Error('code-server did not answer within three minutes');
}

async function killProcessGroup(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null) return;
  const ended = new Promise((resolve) => child.once('exit', resolve));
  process.kill(-child.pid, 'SIGTERM');
  const timeout = sleep(5000, 'late', { ref: false });
  if ((await Promise.race([ended, timeout])) === 'late') process.kill(-child.pid, 'SIGKILL');
}
