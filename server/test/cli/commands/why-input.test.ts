import { strict as assert } from 'node:assert';
import { readdirSync } from 'node:fs';
import { serve, type TestServer } from '../../import/servers/http';
import { madeUpPd } from '../../import/servers/made-up-pd';
import { Desk } from '../command';
import { runInProcess } from '../in-process';

describe('the input of why', () => {
  let desk: Desk;
  let pd: TestServer;
  const run = (line: string) =>
    runInProcess({ args: line.replace('URL', pd.url).split(' '), cwd: desk.folder, env: { LC_ALL: 'C' } });
  before(async () => {
    desk = new Desk().write({
      'cut/store.json': '{"count": 3, "stores": [',
      'failed/store.json': 'Failed\n',
    });
    pd = await serve(madeUpPd(30));
    assert.equal((await run('import --pd URL -o prod')).code, 0);
  });
  after(() => {
    pd.close();
    desk.clear();
  });

  for (const input of [
    '--pd URL',
    'prod/state',
    '--state prod/state',
    'prod/topology.yaml prod/state',
    'prod/topology.yaml --pd URL --cluster prod/topology.yaml',
    'prod --pd URL',
  ]) {
    it(`${input} has the Regions, warns of nothing, and only reads`, async () => {
      const before = readdirSync(desk.folder, { recursive: true });
      const { code, out, err } = await run(`why ${input} --region 14 --format json`);
      assert.deepEqual([code, err], [0, '']);
      assert.equal(JSON.parse(out).region.peers.length, 3);
      assert.deepEqual(readdirSync(desk.folder, { recursive: true }), before);
      assert.ok(pd.requests.every(({ method }) => method === 'GET'));
    });
  }

  for (const [line, says] of [
    ['why', /needs a topology/],
    ['why prod/state --pd URL', /one of prod\/state, --pd/],
    ['why prod --timeout 5', /--timeout.*--pd/],
    ['why cut', /cut\/store\.json.*breaks off/],
    ['why failed', /failed\/store\.json/],
  ] as const) {
    it(`refuses ${line}`, async () => {
      const { code, err } = await run(line);
      assert.match(err, says);
      assert.equal(code, 2);
    });
  }
});
