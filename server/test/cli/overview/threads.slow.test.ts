import { strict as assert } from 'node:assert';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { threadsFor } from '#server/cli/overview/threads';
import type { Terminal } from '#server/cli/terminal';
import { scaleOut } from '../../lsp/topologies';
import { builtCommand, cleanTopologyText, Desk } from '../command';
import { runInProcess } from '../in-process';

describe('the threads of an overview', () => {
  for (const [clusters, cores, threads] of [
    [500, 3, 1],
    [15, 4, 1],
    [16, 4, 2],
    [32, 4, 4],
    [500, 128, 4],
  ] as const)
    it(`are ${threads} for ${clusters} clusters on ${cores} cores`, () =>
      assert.equal(threadsFor(clusters, cores), threads));
});

/** Starts the real command, notes each cluster that the worker delivers, and runs `before` ahead of each delivery. */
const workerScript = (before: string) => `
import { appendFileSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
const post = parentPort.postMessage.bind(parentPort);
parentPort.postMessage = (one) => {
  ${before};
  appendFileSync(new URL('delivered.log', import.meta.url), one.index + '\\n');
  post(one);
};
await import(${JSON.stringify(pathToFileURL(builtCommand()).href)});
`;

/** What becomes of the worker, and whether it delivers a cluster. */
const workers = [
  ['works', '', true],
  ['exits in its first cluster', 'process.exit(1)', false],
  ['throws in its first cluster', "throw new Error('broken')", false],
] as const;

describe('an overview on four cores', () => {
  const sound = cleanTopologyText(3, 1);
  // The worker begins with the second cluster. The broken ones cost no time, and make up the count.
  const desk = new Desk().write({
    'db/a/topology.yaml': sound,
    'db/a/scale-out.yaml': scaleOut,
    'db/b/topology.yaml': sound.replace('tidb_servers:', 'global: { usr: tidb }\ntidb_servers:'),
    'db/b/topology.plan.yaml': 'workload: { data: 3 TB, growth: 30 %/year, qps: 5000 }\n',
    'db/c/topology.yaml': sound,
    ...Object.fromEntries(
      [...'defghijklmnop'].map((name) => [`db/${name}/topology.yaml`, 'tikv_servers: [\n']),
    ),
    'delivered.log': '',
  });
  after(() => desk.clear());
  const read = (path: string) => readFileSync(join(desk.folder, path), 'utf8');
  const args = ['overview', 'db', '--format', 'json', '--html', 'all.html', '--fail-on', 'failed'];
  const answer = async (threads?: Terminal['threads']) => {
    rmSync(join(desk.folder, 'all.html'), { force: true });
    const outcome = await runInProcess({ args, cwd: desk.folder, env: { LC_ALL: 'C' }, threads });
    return { ...outcome, page: read('all.html') };
  };

  let alone: Awaited<ReturnType<typeof answer>>;
  before(async () => {
    alone = await answer();
    assert.deepEqual([alone.code, JSON.parse(alone.out).clusters.length], [1, 16]);
  });

  for (const [fate, before, delivers] of workers)
    it(`gives the output, page and exit code of one thread if the worker ${fate}${delivers ? '' : ' @all'}`, async () => {
      desk.write({ 'worker.mjs': workerScript(before), 'delivered.log': '' });
      assert.deepEqual(await answer({ cores: () => 4, script: join(desk.folder, 'worker.mjs') }), alone);
      assert.equal(read('delivered.log').startsWith('1\n'), delivers);
    });

  it('gives them too if no worker can start @all', async () =>
    assert.deepEqual(await answer({ cores: () => 4, script: join(desk.folder, 'gone.mjs') }), alone));
});
