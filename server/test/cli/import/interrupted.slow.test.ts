import { strict as assert } from 'node:assert';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve, type TestServer } from '../../import/servers/http';
import { madeUpPd } from '../../import/servers/made-up-pd';
import { nodeFlags } from '../../node-flags';
import { builtCommand, Desk } from '../command';
import { runInProcess } from '../in-process';

describe('an import that is interrupted while it writes', () => {
  let desk: Desk;
  let [small, large]: TestServer[] = [];
  before(async () => {
    [small, large] = [await serve(madeUpPd(4)), await serve(madeUpPd(30_000))];
  });
  after(() => {
    small?.close();
    large?.close();
  });
  beforeEach(() => {
    desk = new Desk();
  });
  afterEach(() => desk.clear());
  const argsFor = (pd: TestServer | undefined, flags: readonly string[]) => [
    ...`import --pd ${pd?.url} --output prod`.split(' '),
    ...flags,
  ];
  const importSmall = async (...flags: string[]) => {
    const { code, err } = await runInProcess({ args: argsFor(small, flags), cwd: desk.folder, env: {} });
    assert.equal(code, 0, err);
  };
  // An update may have kept the old list of stores by the time of the signal.
  const paths = () =>
    readdirSync(desk.folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => !/history(?:\/store-[\w-]+\.json)?$/.test(path))
      .sort();
  const regionCount = () =>
    JSON.parse(readFileSync(join(desk.folder, 'prod/state/region.json'), 'utf8')).regions.length;

  /** Sends the signal as soon as the first dump is being written. Gives the signal that ended the command. */
  async function interrupt(signal: NodeJS.Signals, ...flags: string[]): Promise<string | null> {
    const state = join(desk.folder, 'prod/state');
    const count = () => (existsSync(state) ? readdirSync(state).length : 0);
    const before = count();
    const child = spawn(process.execPath, [...nodeFlags, builtCommand(), ...argsFor(large, flags)], {
      cwd: desk.folder,
      stdio: 'ignore',
    });
    const timer = setInterval(() => {
      if (count() === before) return;
      clearInterval(timer);
      child.kill(signal);
    }, 1);
    await once(child, 'exit');
    clearInterval(timer);
    return child.signalCode;
  }

  // On a busy machine the signal may come after the last file.
  it('leaves all files or none after Ctrl-C @all', async () => {
    const signal = await interrupt('SIGINT');
    if (paths().length === 0) assert.equal(signal, 'SIGINT');
    else assert.deepEqual([regionCount(), paths().join().includes('.regionwise')], [30_000, false]);
  });

  it('leaves the old state or the new one after Ctrl-C in --update', async () => {
    await importSmall();
    const before = paths();
    await interrupt('SIGINT', '--update');
    assert.deepEqual(paths(), before);
    assert.ok([4, 30_000].includes(regionCount()));
  });

  it('removes what a killed import left @all', async () => {
    await importSmall();
    desk.write({ 'prod/state/store.json.bak': '' });
    const before = paths();
    await interrupt('SIGKILL', '--update');
    await importSmall('--update');
    assert.deepEqual(paths(), before);
  });
});
