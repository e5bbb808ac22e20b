import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { change, check, type InputFile, simulate, size, survive, why } from '#core/index';
import { filesOf } from '../model/capacity/clusters';

const three = { tikv: [1, 1, 1] };
const [name = ''] = readdirSync('samples/kubernetes').filter((file) => /(?<!plan)\.yaml$/.test(file));
const manifest = readFileSync(`samples/kubernetes/${name}`, 'utf8');

function findingsOf(files: readonly InputFile[]): string {
  const answer = check(files);
  assert.ok(answer.ok);
  return answer.result.files
    .flatMap(({ findings }) => findings.map(({ code, message }) => `${code} ${message}`))
    .join('\n');
}

describe('a count above its limit', () => {
  const rows: readonly (readonly [string, InputFile[], RegExp])[] = [
    ['max-replicas', filesOf({ ...three, replicas: 1e6 }, ''), /at most 31/],
    ['a rule', filesOf({ ...three, rules: [{ count: 1e6 }] }, ''), /at most 31/],
    ['a policy', filesOf({ ...three, sql: 'CREATE PLACEMENT POLICY p LEARNERS=1000000;' }, ''), /at most 31/],
    [
      'Pods',
      [{ path: name, text: manifest.replace(/( {2}tikv:.*?replicas:) \d+/s, '$1 1000000') }],
      /at most 10,?000/,
    ],
  ];
  for (const [what, files, limit] of rows) {
    it(`in ${what} is refused by every command`, () => {
      assert.match(findingsOf(files), limit);
      for (const answer of [
        survive(files),
        size(files),
        why(files),
        simulate(files, { fail: 'zone=z1' }),
        change(files, files),
      ])
        assert.match(answer.ok ? 'answered' : answer.problem, limit);
    });
  }

  it('of events is refused', () => {
    const events = Array.from(
      { length: 201 },
      (_, at) => `  - { at: ${at} min, ${at % 2 ? 'heal' : 'fail'}: zone=z1 }\n`,
    );
    const scenario = {
      path: 'long.scenario.yaml',
      text: `topology: topology.yaml\nevents:\n${events.join('')}`,
    };
    const answer = simulate([scenario, ...filesOf(three, '')], { scenario: scenario.path });
    assert.match(answer.ok ? 'answered' : answer.problem, /at most 200/);
  });
});

describe('what other files change', () => {
  it('a rule with one copy is reported', () =>
    assert.match(findingsOf(filesOf({ ...three, rules: [{ count: 1 }] }, '')), /replicas\/single/));

  it('a patch is reported as ignored', () => {
    const patch = `${manifest.slice(0, manifest.indexOf('\nspec:'))}\nspec:\n  tikv:\n    replicas: 9\n`;
    const answer = survive([
      { path: 'base.yaml', text: manifest },
      { path: 'patch.yaml', text: patch },
    ]);
    assert.match(answer.ok ? String(answer.result.warnings) : answer.problem, /patch.yaml is a patch/);
  });

  it('tiny partitions with a TiFlash replica keep a Region each', () => {
    const answer = size(
      filesOf(
        three,
        'workload: { tables: [{ name: t, rows: 4000, row: 1 kB, partitions: 4000, tiflash: 1 }] }',
      ),
    );
    assert.equal(
      answer.ok && answer.result.figures.find((figure) => figure.name === 'regions.count')?.value,
      4000,
    );
  });

  it('TiFlash has room for ten times the disk of storage.latest', () => {
    const [topology] = filesOf(three, '');
    const answer = size([
      {
        path: 'a.yaml',
        text: `${topology?.text}tiflash_servers:\n  - { host: 10.0.9.1, config: { storage.latest.dir: [/fast/a], storage.main.dir: [/big/a] } }\n`,
      },
      {
        path: 'a.plan.yaml',
        text: 'hardware: { tiflash: { disks: [{ path: /fast, size: 100 GB }, { path: /big, size: 4 TB }] } }\n',
      },
    ]);
    assert.equal(
      answer.ok && answer.result.needs.find(({ component }) => component === 'tiflash')?.each.diskBytes,
      1e12,
    );
  });
});
