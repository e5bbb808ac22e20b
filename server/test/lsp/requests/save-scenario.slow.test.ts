import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { Run, SimulateAnswer } from '#server/protocol/requests';
import type { SaveScenarioAnswer } from '#server/protocol/save-scenario';
import { LanguageClient } from '../language-client';

describe('language server: several parts down, and saved as a scenario', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready();
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
  let opened = 0;
  const open = (sample: string) =>
    client.openAt(`file:///saved-${++opened}/${sample}`, readFileSync(`samples/${sample}`, 'utf8'));
  const save = (uri: string, run: Run) =>
    client.request<SaveScenarioAnswer>('regionwise/saveScenario', { uri, run });

  it('gives the same answer for a list of parts as for parts joined by commas @all', async () => {
    const uri = open('three-zones/topology.yaml');
    const simulate = (fail: unknown) => client.request<SimulateAnswer>('regionwise/simulate', { uri, fail });
    const [listed, joined] = [await simulate(['zone=z2', 'host=h7']), await simulate('zone=z2,host=h7')];
    assert.deepEqual([listed.ok, listed.sentence, listed.lines], [false, joined.sentence, joined.lines]);
    assert.match(listed.html, /class="down">Failed <button[^>]*>zone z2<\/button> <button[^>]*>h7</);
    assert.match((await simulate([])).problem ?? '', /Say what fails/);
  });

  const rows: readonly [sample: string, run: Run, name: string, line: RegExp][] = [
    ['three-zones/topology.yaml', { fail: 'zone=z2', how: 'power', seed: 7 }, 'z2-down', /how: power/],
    ['three-zones/topology.yaml', { fail: ['zone=z2', 'host=h7'] }, 'z2-h7-down', /"<= 33.4 %", at: 30 min/],
    ['three-zones/topology.yaml', { fail: ['zone=z1', 'zone=z2'] }, 'z1-z2-down', /at: 60 min, heal/],
    ['three-zones/topology.yaml', { fail: 'link=z1:z2', pdLeader: 'z3' }, 'z1-z2-cut', /heal: "link=z1:z2"/],
    [
      'three-zones/topology.yaml',
      { fail: ['host=h7', 'link=z1:z2'], how: 'power' },
      'h7-z1-z2-down',
      /link=z1:z2", how: power/,
    ],
    ['three-zones/topology.yaml', { fail: 'zone=z3', how: 'partition' }, 'z3-cut', /how: partition/],
    ['three-zones/topology.yaml', { fail: 'host=h7', how: 'slow-disk' }, 'h7-slow-disk', /how: slowDisk/],
    ['six-stores/topology.yaml', { fail: 'machine=10.2.0.1' }, '10.2.0.1-down', /"<= 20(\.1)? %"/],
    ['kubernetes/tidb-cluster.yaml', { fail: 'store=orders-tikv-0' }, 'orders-tikv-0-down', /downtime/],
  ];
  // These rows vary a path that another row takes.
  const variants: readonly string[] = ['z1-z2-down', 'h7-z1-z2-down', '10.2.0.1-down', 'orders-tikv-0-down'];
  for (const [sample, run, name, line] of rows) {
    it(`writes ${name} of ${sample}, which passes${variants.includes(name) ? ' @all' : ''}`, async () => {
      const uri = open(sample);
      const file = await save(uri, run);
      assert.ok('text' in file, JSON.stringify(file));
      assert.equal(file.name, `${name}.scenario.yaml`);
      assert.match(file.text, line);
      const scenario = client.openAt(uri.replace(/[^/]*$/, file.name), file.text);
      const answer = await client.request<SimulateAnswer>('regionwise/simulate', {
        uri,
        scenario,
        withoutReport: true,
      });
      assert.ok(answer.ok && (answer.expect?.length ?? 0) >= 3, file.text + JSON.stringify(answer));
    });
  }

  it('says why there is nothing to save', async () => {
    const uri = open('six-stores/topology.yaml');
    assert.match(JSON.stringify(await save(uri, { operation: 'restart' })), /Nothing is down/);
    assert.match(JSON.stringify(await save(uri, { fail: 'machine=10.9.9.9' })), /has no machine/);
    assert.match(JSON.stringify(await save('untitled:Untitled-1', { fail: 'z1' })), /Save the topology/);
  });
});
