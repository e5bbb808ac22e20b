import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

/** The editor's program; another version of it may be tried. */
const program = process.env.NVIM ?? 'nvim';

/** The longest time to wait. It only finds hangs, so it allows for a very busy machine. */
const waitMostMs = 120_000;

const run = promisify(execFile);

export interface NeovimOptions {
  /** Lua that a user would have in `init.lua`. */
  readonly init: string;
  readonly folder: string;
  /** Folders that are searched for programs before all others. */
  readonly path: string;
}

/** A running Neovim without a screen, which is told what to do in Lua. */
export class Neovim {
  private calls = 0;

  private constructor(
    private readonly child: ChildProcess,
    private readonly home: string,
  ) {}

  static async start({ init, folder, path }: NeovimOptions): Promise<Neovim> {
    const home = mkdtempSync(join(tmpdir(), 'regionwise-nvim-'));
    writeFileSync(join(home, 'init.lua'), init);
    const env = {
      ...process.env,
      PATH: `${path}:${process.env.PATH}`,
      XDG_CACHE_HOME: home,
      XDG_CONFIG_HOME: home,
      XDG_DATA_HOME: home,
      XDG_STATE_HOME: home,
      TMPDIR: home,
    };
    const flags = ['--headless', '-n', '-i', 'NONE', '-u', join(home, 'init.lua')];
    const child = spawn(program, [...flags, '--listen', join(home, 'socket')], {
      cwd: folder,
      env,
      stdio: 'ignore',
    });
    const failed = new Promise<never>((_, reject) => child.once('error', reject));
    const neovim = new Neovim(child, home);
    await Promise.race([
      neovim.until('it starts', () => existsSync(join(home, 'socket')) || undefined),
      failed,
    ]);
    return neovim;
  }

  /** Runs Lua in the editor; gives what it returns. */
  async lua<T = null>(code: string, ...args: readonly unknown[]): Promise<T> {
    this.calls += 1;
    const call = join(this.home, `call-${this.calls}`);
    const given = JSON.stringify(JSON.stringify(args));
    writeFileSync(`${call}.lua`, `local args = vim.json.decode(${given})\n${code}`);
    // What the editor prints itself is wrapped like a message, so that the answer goes through a file.
    const write = "vim.fn.writefile({ vim.json.encode({ value = dofile(_A .. '.lua') }) }, _A .. '.json')";
    const expression = `luaeval("${write}", '${call}')`;
    const { stderr } = await run(program, [
      '--server',
      join(this.home, 'socket'),
      '--remote-expr',
      expression,
    ]);
    if (!existsSync(`${call}.json`)) throw new Error(`Neovim did not run this: ${stderr}\n${code}`);
    const answer: { value?: T } = JSON.parse(readFileSync(`${call}.json`, 'utf8'));
    return answer.value as T;
  }

  /** Asks until there is an answer. */
  async until<T>(what: string, find: () => Promise<T | undefined> | T | undefined): Promise<NonNullable<T>> {
    const endMs = performance.now() + waitMostMs;
    while (performance.now() < endMs) {
      const found = await find();
      if (found !== undefined && found !== null && found !== false) return found;
      await sleep(50);
    }
    throw new Error(`waited in vain until ${what}`);
  }

  async stop(): Promise<void> {
    if (this.child.exitCode === null) {
      const ended = new Promise((resolve) => this.child.once('exit', resolve));
      this.child.kill();
      await ended;
    }
    rmSync(this.home, { recursive: true, force: true });
  }
}
