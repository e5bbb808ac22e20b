import { strict as assert } from 'node:assert';
import { render } from '#core/base';
import { parseFile } from '#core/base/text/parse';
import { flagEntries } from '#core/generate/plan/flags';
import { describePlanKey, similarPlanKeys } from '#core/input/formats/plan/key-help';
import { planKeys } from '#core/input/formats/plan/keys';
import { readPlan } from '#core/input/formats/plan/read';

const findingsIn = (text: string) => readPlan(parseFile('t.plan.yaml', text)).findings;
const problemsIn = (text: string) => findingsIn(text).map(({ message }) => render(message, 'en'));

describe('the help on a key of the plan file', () => {
  it('has an example with that key, which is valid in a file and for --set', () => {
    const keys = [...planKeys.map(({ path }) => path), 'formulas.compression_ratio'];
    const problems = keys.flatMap((path) => {
      const { key, example, set } = describePlanKey(path, 'en') ?? assert.fail(path);
      assert.equal(key, path);
      assert.ok(example.includes(`${/\w*$/.exec(path)?.[0]}:`), path);
      const entries = flagEntries({ set: [set] });
      return [...problemsIn(example), ...(entries.ok ? [] : [render(entries.problem, 'en')])].map(
        (one) => `${path}: ${one}`,
      );
    });
    assert.deepEqual(problems, []);
  });

  for (const [typed, key] of [
    ['hotData', 'workload.hotData'],
    ['WORKLOAD.HOTDATA', 'workload.hotData'],
    ['hardware.tikv.disks.iops', 'hardware.tikv.disks[].iops'],
    ['workload.tables[2].rows', 'workload.tables[].rows'],
    ['hosts.10.0.0.1.disks[].iops', 'hosts.10.0.0.1.disks[].iops'],
    ['qps', undefined],
    ['formulas.nothing', undefined],
    ['constructor', undefined],
    ['', undefined],
  ] as const)
    it(`reads “${typed}” as ${key}`, () => assert.equal(describePlanKey(typed, 'en')?.key, key));

  for (const [typed, key] of [
    ['workload.hotDta', 'workload.hotData'],
    ['worklod.qps', 'workload.qps'],
    ['hardware.tikv.iops', 'hardware.tikv.disks[].iops'],
    ['hardware.pd.ram', 'hardware.pd.memory'],
  ] as const)
    it(`suggests ${key} for ${typed}`, () => assert.equal(similarPlanKeys(typed)[0], key));
});

describe('a key in the wrong place of a plan file', () => {
  for (const [text, place] of [
    ['hardware: { tikv: { iops: 6000 } }', 'is hardware.tikv.disks[].iops'],
    ['hardware: { tikv: { disk: { iops: 6000 } } }', 'is hardware.tikv.disks[].iops'],
    ['hardware: { tikv: { disks: { iops: 6000 } } }', 'is hardware.tikv.disks[].iops'],
    ['hardware: { pd: { disks: [{ cpu: 4 }] } }', 'is hardware.pd.cpu'],
    ['hardware: { cpu: 16 }', 'is hardware.default.cpu'],
    ['hosts: { cpu: 16 }', 'is hosts.*.cpu'],
    ['hosts: { a: { rack: r1 } }', 'is hosts.*.labels.rack'],
    ['tikv: { cpu: 16 }', 'is hardware.tikv'],
    ['qps: 100', 'is workload.qps or observed.qps'],
    ['workload: { survive: zone }', 'is objectives.survive'],
    ['workload: { data: { growth: 5 %/year } }', 'is workload.growth'],
    ['workload: { objectives: { rto: 1 s } }', 'top level'],
    ['workload: { compression_ratio: 0.3 }', 'is formulas.compression_ratio'],
    ['formulas: { hotData: 10 % }', 'is workload.hotData'],
    ['workload.qps: 100', 'each part of workload.qps'],
    ['hardware: { ram: 8 GiB }', 'mean hardware.default.memory'],
  ] as const)
    it(`is told its place: ${text}`, () =>
      assert.ok(problemsIn(text).join().includes(place), problemsIn(text).join()));

  it('is told a place, whichever key it is @all', () => {
    const untold = planKeys.filter(({ path }) => {
      const name = /\w+$/.exec(path)?.[0];
      const section = path.startsWith('backups') ? 'network' : 'backups';
      return name && !problemsIn(`${section}: { ${name}: 1 }`).join().includes('right place');
    });
    assert.deepEqual(untold, []);
  });

  it('keeps the arguments that a baseline has hashed', () =>
    assert.deepEqual(findingsIn('backups: { qps: 1 }')[0]?.message.args, {
      key: 'qps',
      where: 'backups',
      known: 'snapshots, log',
    }));
});
