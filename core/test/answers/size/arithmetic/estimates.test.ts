import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { size } from '../../../lazy-size/library';
import { filesOf } from '../../../model/capacity/clusters';
import { sizeScreen } from '../../../present/summaries/size-screen';

const filesWith = (plan: string) => filesOf({ tikv: [1, 1, 1], isIsolated: true }, plan);

function sized(plan: string) {
  const answer = size(filesWith(plan));
  return answer.ok ? answer.result : assert.fail(answer.problem);
}

describe('what size says beside its verdict', () => {
  for (const qps of [6000, 30_000])
    it(`blames a CPU only for its own nodes, and warns only of more than there are, at ${qps} QPS`, () => {
      const { measureNext } = sized(`workload: { qps: ${qps} }`);
      assert.ok(measureNext.length > 0);
      for (const { key, component, sentence } of measureNext) {
        if (key.endsWith('Cpu')) assert.equal(key, `observed.${component}Cpu`);
        assert.doesNotMatch(sentence, /up to [123] nodes/);
      }
    });

  for (const [amount, key] of [
    ['sizeOnDisk: 12 TB', 'observed.regions'],
    ['innodbSize: 20 TB', 'workload.data'],
  ])
    it(`asks for ${key} if the Regions decide, and the plan has ${amount}`, () => {
      const files = filesWith(`version: v8.1.0\nworkload: { ${amount} }`);
      const answer = size(
        files.map((file) => ({ ...file, text: file.text.replace('disk: 1 TB', 'disk: 16 TB') })),
      );
      assert.ok(answer.ok);
      const keys = answer.result.measureNext.map((one) => one.key);
      assert.deepEqual(
        keys.filter((one) => one === 'workload.data' || one === 'observed.regions'),
        [key],
      );
    });

  // Each of the three zones has one replica, so a lost zone cannot be repaired, whichever store is the worst to lose.
  for (const racks of [1, 2])
    it(`names a lost store, and not its zone, with ${racks} racks in each zone`, () => {
      const plan =
        'workload: { sizeOnDisk: 5100 GB }\nobserved: { otherFiles: 0 }\nobjectives: { survive: zone }';
      const answer = size(filesOf({ tikv: [3, 3, 3], racks, isIsolated: true }, plan));
      assert.ok(answer.ok);
      const reasons = JSON.stringify(answer.result.remedies.map((remedy) => remedy.reasons));
      assert.match(reasons, /the repair of a lost store/);
      assert.doesNotMatch(reasons, /lost zone/);
    });

  it('does not say that the flag for the QPS writes the plan file', () => {
    const files = filesWith('workload: { qps: 1000 }\nobserved: { tikvCpu: 10 % }');
    const answer = size(files, { flags: { qps: '2500' } });
    assert.ok(answer.ok);
    assert.deepEqual(answer.result.warnings, [
      'The CPU usage counts as measured at 1,000 QPS (observed.qps), and changes with the QPS.',
    ]);
  });

  it('speaks of no order if nothing is ordered', () => {
    const { outcome, noRemedy } = sized(
      'workload: { data: 100 GB, qps: 1000 }\nobserved: { tidbMemory: 240 GiB }',
    );
    assert.deepEqual([outcome.decidedBy, noRemedy], ['memory', undefined]);
  });

  // Each of the three stores has a copy of every Region, and the warning begins above 50,000.
  for (const regions of [40_000, 82_000])
    it(`agrees with check on ${regions} Regions a store`, () => {
      const plan = `observed: { storeUsed: 500 GB, regions: ${regions} }`;
      const checked = check(filesWith(plan));
      assert.ok(checked.ok);
      const warning = checked.result.files
        .flatMap(({ findings }) => findings)
        .find(({ code, severity }) => code === 'resources/regions-per-store' && severity === 'warning');
      const result = sized(plan);
      assert.equal(warning !== undefined, regions > 50_000);
      assert.equal(result.manyRegions, warning?.message);
      assert.equal(warning?.related[0]?.message, warning && 'The planned data.');
      if (warning)
        assert.equal(sizeScreen(result).also.find(({ id }) => id === 'many-regions')?.text, warning.message);
    });
});
