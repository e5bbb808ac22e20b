import { strict as assert } from 'node:assert';
import { serve } from '../../import/servers/http';
import { madeUpPd } from '../../import/servers/made-up-pd';
import { runInProcess } from '../in-process';

const run = (...args: string[]) =>
  runInProcess({ args: ['maintenance', ...args], cwd: process.cwd(), env: {} });
const sample = 'samples/three-zones';

describe('maintenance', () => {
  for (const [args, code, expected] of [
    [[sample], 0, /^✓ You can restart all 16 machines in 3 waves/],
    [[sample, '--stop', '10.1.1.11', '--stop', '10.1.2.11'], 1, /^✕ Do not stop these 2 machines together/],
    [[sample, '--stop', '10.1.1.11', '--down', 'zone=z2'], 1, /^✕ Do not stop machine 10\.1\.1\.11 now/],
    [[sample, '--for', '45min', '--format', 'markdown'], 0, /\| Wave \|.*```sh\n.*cluster stop/s],
    [[sample, '--stop', '10.1.1.111'], 2, /Did you mean 10\.1\.1\.11,/],
    [[sample, '--stop', ''], 2, /--stop|Say what stops/],
    [[sample, '--for', '0s'], 2, /--for must be longer than 0/],
    [[], 2, /needs a topology/],
  ] as const)
    it(`exits with ${code} for ${args.join(' ')}`, async () => {
      const { code: exit, out, err } = await run(...args);
      assert.match(out + err, expected);
      assert.equal(exit, code);
    });
});

describe('maintenance --pd', () => {
  async function ask(failing: RegExp | undefined, ...args: string[]) {
    const methods = new Set<string | undefined>();
    const pd = await serve((request, response) => {
      methods.add(request.method);
      return failing?.test(request.url ?? '')
        ? { status: 500, body: 'busy' }
        : madeUpPd(90)(request, response);
    });
    return { ...(await run('--pd', pd.url, '--format', 'json', ...args).finally(pd.close)), methods };
  }

  it('plans the waves from PD alone, with GET requests only', async () => {
    const { out, err, methods } = await ask(undefined);
    assert.equal(JSON.parse(out || JSON.stringify(err)).schema, 'regionwise/maintenance/1', err);
    assert.deepEqual([...methods], ['GET']);
  });

  for (const path of ['stores', 'health', 'placement-rule', 'regions/key'])
    it(`is an error if PD does not send ${path}, even beside a topology`, async () => {
      const { code, out } = await ask(new RegExp(path), sample, '--stop', '10.1.1.11');
      assert.deepEqual([code, out], [2, '']);
    });

  it('is an error if PD cannot be reached', async () => {
    const pd = await serve(() => undefined);
    await pd.close();
    assert.equal((await run(sample, '--pd', pd.url, '--stop', '10.1.1.11')).code, 2);
  });
});
