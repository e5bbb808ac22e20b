import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseFile } from '#core/base/text/parse';
import { readSettings } from '#core/input/formats/settings/read';
import { runInProcess } from '../cli/in-process';
import { LanguageClient } from '../lsp/language-client';
import { textOf } from '../report/fixture';

const folder = resolve('server/test/stored-files/0.10.0');
const read = (path: string) => readFileSync(join(folder, path), 'utf8');

/** Returns a command's JSON, on the day on which the files were written. */
async function answer(line: string) {
  const args = `${line} --today 2027-01-05 --format json`.split(' ');
  const { out, err } = await runInProcess({ args, cwd: folder, env: {} });
  assert.notEqual(out, '', err);
  return JSON.parse(out);
}

const used = (paths: readonly string[]) => paths.toSorted().map((path) => ({ path, use: 'used' }));

describe('the files that 0.10.0 stored', () => {
  for (const [input, files] of [
    ['designed', ['topology.plan.yaml', 'topology.yaml', 'z3-down.scenario.yaml']],
    ['imported --state imported/state', ['topology.plan.yaml', 'topology.yaml']],
    ['settings', ['.regionwise.yaml', 'topology.yaml']],
  ] as const)
    it(`have no error, warning or unknown key in ${input}`, async () => {
      const result = await answer(`check ${input}`);
      const checked = result.files.map(({ path }: { path: string }) => path.replace(/.*\//, ''));
      for (const file of files) assert.ok(checked.includes(file), file);
      assert.deepEqual([result.summary.errors, result.summary.warnings], [0, 0]);
      assert.doesNotMatch(JSON.stringify(result), /"code":"(?:plan|scenario|settings|state)\//);
    });

  it('give the workload, the objective, the hardware and the prices of the plan file', async () => {
    const size = await answer('size designed --brief');
    assert.deepEqual(size.inputFiles, used(['designed/topology.plan.yaml', 'designed/topology.yaml']));
    assert.deepEqual(size.uncounted, []);
    assert.match(size.workload, /500 GB.*30 %.*10,000.*any one zone/);
    assert.deepEqual([size.priceList.name, size.isNew], ['aws', true]);
    const memoryGib = (component: string) =>
      size.budgetsToday.find(
        (budget: { resource: string; components: string[] }) =>
          budget.resource === 'memory' && budget.components.includes(component),
      ).totalBytes /
      2 ** 30;
    assert.deepEqual(['tikv', 'tidb', 'pd'].map(memoryGib), [64, 64, 16]);
  });

  it('give the event and the expectations of the scenario', async () => {
    const { failed, expect } = await answer('simulate designed/z3-down.scenario.yaml');
    assert.deepEqual(failed, ['10.0.3.1:2379', '10.0.3.2:4000', '10.0.3.3:20160']);
    assert.deepEqual(
      expect.map(({ text }: { text: string }) => text),
      ['lost = 0', 'unavailable = 0, at end', 'downtime <= 37 s'],
    );
  });

  it('give every file of the folder state', async () => {
    const dumps = readdirSync(join(folder, 'imported/state')).map((name) => `imported/state/${name}`);
    const { inputFiles, uncounted } = await answer('survive imported/topology.yaml --state imported/state');
    assert.deepEqual(inputFiles, used([...dumps, 'imported/topology.plan.yaml', 'imported/topology.yaml']));
    assert.deepEqual(uncounted, []);
    // Each store has 1.5 of its 2 TiB free.
    const [{ diskUse, asOf, ignored }] = (await answer('overview imported')).clusters;
    assert.deepEqual([diskUse, asOf, ignored], [0.25, '2027-01-05', []]);
  });

  it('give every setting of .regionwise.yaml', async () => {
    const { ignore, ...others } = readSettings(
      parseFile('.regionwise.yaml', read('settings/.regionwise.yaml')),
    ).settings;
    assert.deepEqual(others, { failOn: 'warning', clusterVersion: 'v8.5.0', language: 'en' });
    assert.deepEqual(
      ignore.map(({ code, path, until }) => [code, path, until?.date]),
      [['labels/value-slip', 'staging/', '2027-06-30']],
    );
    assert.equal((await answer('check settings')).summary.silenced, 1);
  });

  it('still suppress the three findings of the baseline', async () => {
    const { baseline } = await answer('check accepted --baseline accepted/baseline.json');
    assert.deepEqual(baseline, { known: 3, stale: [] });
  });

  it('give the data and the edits of the alternative', async () => {
    const uriOf = (name: string) => `file:///stored/${name}`;
    const list = 'topology.alternatives/list.json';
    const client = await LanguageClient.ready({ files: new Map([[uriOf(list), read(`designed/${list}`)]]) });
    try {
      for (const name of ['topology.plan.yaml', 'topology.yaml'])
        client.openAt(uriOf(name), read(`designed/${name}`));
      const { html } = await client.request<{ html: string }>('regionwise/whatIf', {
        uri: uriOf('topology.yaml'),
        wanted: { edits: '' },
        stage: 'survival',
      });
      // The columns count TiKV, TiDB and PD: today, and with three more TiKV and one more TiDB.
      assert.match(textOf(html), /Alternative 1.*2 TB.*3, 3, 3 6, 4, 3/);
      assert.doesNotMatch(textOf(html), /left out|cannot be read/);
    } finally {
      await client.stop();
    }
  });
});
