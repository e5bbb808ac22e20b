import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { exampleTopology, serverAt } from '../../examples/topology';
import { size } from '../../lazy-size/library';

const memory = 'hardware: { tikv: { memory: 100 GB } }\n';
const filesOf = (workload: string, more = memory, text = exampleTopology({ version: 'v8.5.0' })) => [
  { path: 'a.yaml', text },
  { path: 'a.plan.yaml', text: `workload: { ${workload} }\n${more}` },
];

function figures(files: ReturnType<typeof filesOf>) {
  const answer = size(files);
  assert.ok(answer.ok);
  return (wanted: string, unit: number) => {
    const value = answer.result.figures.find(({ name }) => name === wanted)?.value;
    return value && Math.round(value / unit);
  };
}

// Three caches of 45 GB hold 114.75 GB of data blocks.
describe('hot data', () => {
  const rows = [
    // workload, more of the plan, % in the caches, GB of a TiKV that holds all
    ['data: 1 TB, hotData: 459 GB', memory, 25, 400],
    ['data: 1 TB, hotData: 45.9 %', memory, 25, 400],
    ['hotData: 459 GB', memory, 25, 400],
    ['data: 459 GB, hotData: 2 TB', memory, 25, 400],
    ['data: 1 TB, hotData: 45.9 GB', memory, 100, 40],
    ['hotData: 459 GB, replicaRead: closest-replicas', memory, 8, 1200],
    ['hotData: 459 GB', '', undefined, 400],
    ['hotData: 10 %', memory, undefined, undefined],
    ['data: 1 TB', memory, undefined, undefined],
  ] as const;
  for (const [workload, more, share, gigabytes] of rows)
    it(`${workload}${more === '' ? ', on unknown machines' : ''}`, () => {
      const figure = figures(filesOf(workload, more));
      assert.deepEqual(
        [figure('memory.cacheShare', 0.01), figure('memory.forHotData', 1e9)],
        [share, gigabytes],
      );
    });

  it('is cached four times as well by Compute Nodes if it is a quarter of the data', () => {
    const node = (host: string, mode: string) =>
      serverAt(host, `config: { flash.disaggregated_mode: ${mode}, storage.remote.cache.capacity: ${1e11} }`);
    const text = exampleTopology({
      tiflash: [node('10.0.7.1', 'tiflash_write'), node('10.0.7.2', 'tiflash_compute')],
    });
    const tables = 'tables: [{ name: t, rows: 1e10, row: 200 B, tiflash: 1 }]';
    const figure = figures(filesOf(`hotData: 25 %, ${tables}`, memory, text));
    const all = figure('tiflash.cacheShare', 1e-6) ?? 0;
    assert.equal(figure('tiflash.hotCacheShare', all * 1e-6), 4);
  });

  for (const [workload, code] of [
    ['data: 1 TB, hotData: 1 TB', undefined],
    ['data: 1 TB, hotData: 1.1 TB', 'plan/hot-data-too-large'],
    ['hotData: 1 TB, tables: [{ rows: 1e6, row: 1 kB }]', 'plan/hot-data-too-large'],
    ['data: 1 TB, hotData: 140 %', 'plan/bad-quantity'],
    ['data: 1 TB, hotData: 400', 'plan/bad-quantity'],
    ['hotData: 10 %', 'plan/idle-key'],
  ] as const)
    it(`${workload} gets ${code ?? 'no finding'}`, () => {
      const answer = check(filesOf(workload));
      assert.ok(answer.ok);
      const findings = answer.result.files.find(({ path }) => path === 'a.plan.yaml')?.findings ?? [];
      assert.deepEqual(
        findings.map((finding) => finding.code),
        code === undefined ? [] : [code],
      );
    });
});
