import { strict as assert } from 'node:assert';
import { change, check, compare, type Outcome, simulate, survive, why } from '#core/index';
import type { OutcomeStatus } from '#core/model/results/outcome';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../lazy-size/library';

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok);
  return answer.result;
}

const hosts = (subnet: number) => [1, 2, 3].map((host) => `  - host: 10.0.${subnet}.${host}`).join('\n');

/** These settings let all roles fit into the memory of one machine. */
const smallCaches = `server_configs:
  tikv: { storage.block-cache.capacity: 20GiB }
  tidb: { performance.server-memory-quota: 21474836480 }
`;

/** Returns a cluster with 3 PD, 3 TiDB and 3 TiKV. Roles in the same subnet share their machines. */
function filesOf([pd, tidb, tikv]: readonly [number, number, number], plan: string): InputFile[] {
  const topology = `${smallCaches}pd_servers:\n${hosts(pd)}\ntidb_servers:\n${hosts(tidb)}\ntikv_servers:\n${hosts(tikv)}\n`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: `version: v8.5.2\n${plan}\n` },
  ];
}

const language = 'en';

function answersOf(files: readonly InputFile[], machine: string) {
  const survived = resultOf(survive(files, { language, require: 'host' }));
  const simulated = resultOf(simulate(files, { language, fail: `machine=${machine}` }));
  return { survived, simulated, sized: resultOf(size(files, { language })) };
}

describe('a guess at the CPU', () => {
  const apart = (workload: string, rest = '') =>
    filesOf(
      [1, 2, 3],
      `workload: { sizeOnDisk: 1 TB, reads: 90 %, ${workload} }
hardware: { tidb: { cpu: 16, memory: 48 GiB }, tikv: { cpu: 96, memory: 256 GiB, disk: 2 TB } }
${rest}`,
    );

  // A query takes about 1.3 ms, and 0.42 ms at the low end. All TiDB have 48 cores, and two have 32.
  const rows: readonly (readonly [string, InputFile[], OutcomeStatus, safety: string, isGuess: boolean])[] = [
    ['31,000 QPS need 129 % after a loss, or 41 %', apart('qps: 31000'), 'warning', 'safe', true],
    ['45,000 QPS need 125 % with all up, or 39 %', apart('qps: 45000'), 'unknown', 'unknown', true],
    ['90,000 QPS need 118 % after a loss at the low end', apart('qps: 90000'), 'failed', 'unsafe', false],
    ['a stated cost is no guess @all', apart('qps: 31000, costPerQuery: heavy'), 'failed', 'unsafe', false],
    [
      'a measured 85 % becomes 128 % @all',
      apart('qps: 31000', 'observed: { tidbCpu: 85 % }'),
      'failed',
      'unsafe',
      false,
    ],
    [
      'a formula is no guess @all',
      apart('qps: 31000', 'formulas: { tidb_query_factor: 3.2 }'),
      'failed',
      'unsafe',
      false,
    ],
  ];

  for (const [title, files, status, safety, isGuess] of rows)
    it(`gives ${status} in every command: ${title}`, () => {
      const { survived, simulated, sized } = answersOf(files, '10.0.2.1');
      for (const { outcome } of [survived, simulated, sized]) {
        assert.equal(outcome.status, status, outcome.headline);
        assert.equal(outcome.guess?.key, isGuess ? 'observed.tidbCpu' : undefined);
      }
      assert.equal(survived.safety?.answer, safety);
      assert.equal(survived.safety?.sentence.startsWith('Safe'), status === 'ok');
      assert.equal(simulated.verdict.ok, safety === 'safe');
    });

  it('keeps the order and the overload that the middle gives @all', () => {
    const files = apart('qps: 31000');
    const [survived, sized] = [resultOf(survive(files, { language })), resultOf(size(files, { language }))];
    // 41 cores at 80 % of 16 cores need 4 TiDB, and one more may fail.
    assert.equal(sized.needs.find(({ component }) => component === 'tidb')?.count.mid, 5);
    assert.ok(sized.remedies.length > 0);
    const losses = survived.levels
      .flatMap(({ failures }) => failures)
      .filter(({ domains }) => domains.length === 1);
    const overloaded = losses.filter((loss) => loss.overloaded.some(({ at }) => at > 1.2));
    assert.ok(overloaded.length > 0 && overloaded.every(({ service }) => service.ok));
  });

  for (const [objective, tier = ''] of [
    ['survive: host'],
    ['headroom: 20 %', ' @all'],
    ['rto: 60 s', ' @all'],
  ] as const)
    it(`is named before the order in the finding, and fails no objective such as ${objective}${tier}`, () => {
      const files = apart('qps: 31000', `objectives: { ${objective} }`);
      const [finding, other] = resultOf(check(files, { language }))
        .files.flatMap(({ findings }) => findings)
        .filter(({ code }) => code.startsWith('plan/'));
      assert.match(finding?.message ?? '', /^TiDB’s CPU use is a guess, .*\. Measure .*observed\.tidbCpu/);
      assert.equal(other, undefined);
      assert.equal(resultOf(size(files, { language })).outcome.status, 'warning');
    });

  it('is named by compare, and among the risks of a change', () => {
    const today = apart('qps: 31000');
    const [option] = resultOf(compare(today, [], { language, edits: ['add 2 tidb'] })).options;
    assert.deepEqual([option?.outcome.status, option?.outcome.guess?.key], ['warning', 'observed.tidbCpu']);
    const upgraded = today.map((file) => ({ ...file, text: file.text.replace('v8.5.2', 'v8.5.3') }));
    const { ok, risks } = resultOf(change(today, upgraded, { language }));
    assert.ok(ok);
    assert.match(risks.join(), /TiDB may be overloaded\. TiDB’s CPU use is a guess.* observed\.tidbCpu/);
  });

  it('does not excuse a proposal that removes nodes', () => {
    // One TiDB of 16 cores would need 125 % for 15,000 QPS, or 39 % at the low end.
    const { options } = resultOf(compare(apart('qps: 15000'), [], { language, edits: ['remove 1 tidb'] }));
    assert.deepEqual(
      options.map(({ outcome }) => outcome.status),
      ['ok', 'failed'],
    );
  });
});

describe('a guess at the other files on a disk', () => {
  const shared = (observed: string) =>
    filesOf(
      [1, 1, 1],
      `workload: { qps: 5000 }
observed: { ${observed} }
hardware: { default: { cpu: 32, memory: 256 GiB, disk: 1 TB } }`,
    );

  // PD stops at 80 %, of which ext4 reserves 5, and TiKV refuses writes at 95 %. The guess is over a tenth of a disk.
  const rows: readonly (readonly [
    string,
    size: OutcomeStatus,
    survive: OutcomeStatus,
    isGuess: boolean,
    tier?: string,
  ])[] = [
    ['storeUsed: 72 %', 'warning', 'warning', true],
    ['storeUsed: 90 %', 'failed', 'warning', false],
    ['storeUsed: 98 %', 'failed', 'failed', false, ' @all'],
    ['storeUsed: 76 %, otherFiles: 0 GB', 'ok', 'ok', false, ' @all'],
    ['storeUsed: 76 %, otherFiles: 220 GB', 'failed', 'failed', false, ' @all'],
  ];

  for (const [observed, sizeStatus, surviveStatus, isGuess, tier = ''] of rows)
    it(`gives ${sizeStatus} in size and ${surviveStatus} in survive for ${observed}${tier}`, () => {
      const { survived, simulated, sized } = answersOf(shared(observed), '10.0.1.1');
      const outcomes = [sized, survived, simulated].map(({ outcome }) => outcome);
      assert.deepEqual(
        outcomes.map(({ status }) => status),
        [sizeStatus, surviveStatus, surviveStatus],
        outcomes.map(({ headline }) => headline).join('\n'),
      );
      for (const { guess } of outcomes) assert.equal(guess?.key, isGuess ? 'observed.otherFiles' : undefined);
    });

  it('is named by why and by the finding on low space', () => {
    const files = shared('storeUsed: 72 %');
    assert.equal(resultOf(why(files, { language })).outcome.guess?.key, 'observed.otherFiles');
    const findings = resultOf(check(files, { language })).files.flatMap((file) => file.findings);
    assert.match(
      findings.find(({ code }) => code === 'resources/low-space')?.message ?? '',
      /^TiKV fills 72 %.* a guess/,
    );
  });

  it('leaves a stated fill as it was stated', () => {
    const { budgetsToday, outcome } = resultOf(size(shared('storeUsed: 72 %'), { language }));
    const disk = budgetsToday.find(
      ({ resource, components }) => resource === 'disk' && components.includes('tikv'),
    );
    assert.equal(disk?.statedFill?.toFixed(2), '0.72');
    assert.match(outcome.guess?.sentence ?? '', /72 %/);
  });
});
