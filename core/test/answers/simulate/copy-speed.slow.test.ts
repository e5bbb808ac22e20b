import { strict as assert } from 'node:assert';
import { change, simulate } from '#core/index';

/** Returns a cluster whose stores hold 600 GB each. A machine that is listed twice has two stores. */
function filesOf(machines: readonly number[], plan: string) {
  const stores = machines.map((machine, index) =>
    machines[index - 1] === machine
      ? `{ host: 10.0.0.${machine}, port: 20161, status_port: 20181 }`
      : `{ host: 10.0.0.${machine} }`,
  );
  const text = `pd_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }]
tidb_servers: [{ host: 10.0.1.4 }, { host: 10.0.1.5 }]
tikv_servers: [${stores.join(', ')}]`;
  return [
    { path: 'a.yaml', text },
    {
      path: 'a.plan.yaml',
      text: `observed: { storeUsed: 600 GB }\nhardware:\n  default: { disk: 4 TB }\n${plan}`,
    },
  ];
}

const network = 'network: { bandwidth: 100 Mbit/s }';
const slowDisk = (machine: number) => `hosts: { 10.0.0.${machine}: { disks: [{ bandwidth: 2 MB/s }] } }`;

/** Asserts that a time fits the bytes and the speed. Some used bytes need no copying, and some Regions move twice. */
function assertTime(seconds: number, bytes: number, bytesPerSecond: number): void {
  const ratio = seconds / (bytes / bytesPerSecond);
  assert.ok(ratio > 0.85 && ratio < 1.4, `${ratio} times as long as expected`);
}

describe('the hardware limits the copying of Regions', () => {
  for (const [what, today, wanted, bytes, speed, bottleneck] of [
    ['the network', network, network, 600e9, 12.5e6, /network .*1 store × 12.5 MB/],
    ['the network of the new machine', '', network, 600e9, 12.5e6, /network/],
    ['the disk of the new machine', '', slowDisk(4), 600e9, 2e6, /disk .*1 store × 2 MB/],
    ['IOPS alone', '', '  tikv: { disks: [{ iops: 40 }] }', 600e9, 40 * 256 * 1024, /IOPS/],
    [
      'the disk of a store that leads a third of the Regions',
      slowDisk(1),
      slowDisk(1),
      200e9,
      2e6,
      /disk .*1 store × 2 MB/,
    ],
  ] as const)
    it(`replaces one of three stores at the speed of ${what}`, () => {
      const answer = change(filesOf([1, 2, 3], today), filesOf([1, 2, 4], wanted));
      assert.ok(answer.ok);
      const { minutes, steps } = answer.result;
      assertTime(60 * (minutes?.mid ?? 0), bytes, speed);
      assert.match(steps.find(({ effect }) => effect.bytesMoved > 0)?.bottleneck ?? '', bottleneck);
    });

  for (const [machines, links] of [
    [[1, 2, 3, 4], 3],
    [[1, 2, 2, 3, 3], 2],
  ] as const)
    it(`repairs a lost store over the links of ${links} machines`, () => {
      const answer = simulate(filesOf(machines, network), { fail: '10.0.0.1' });
      assert.ok(answer.ok);
      const { repair, verdict } = answer.result;
      assertTime(((repair?.endsMs ?? 0) - (repair?.startsMs ?? 0)) / 1000, 600e9, links * 12.5e6);
      assert.match(verdict.sentence, /network bandwidth/);
      assert.doesNotMatch(JSON.stringify(verdict), /snap-io|store limit/);
    });

  for (const [what, plan, speed] of [
    ['disk', slowDisk(4), 2e6],
    ['network', network, 12.5e6],
  ] as const)
    it(`fills the store of a scale-out file at the speed of its ${what}`, () => {
      const scenario = 'topology: a.yaml\nevents: [{ at: 0 s, do: scaleOut, topology: scale-out.yaml }]';
      const files = [
        ...filesOf([1, 2, 3], plan),
        { path: 'scale-out.yaml', text: 'tikv_servers: [{ host: 10.0.0.4 }]' },
        { path: 'a.scenario.yaml', text: scenario },
      ];
      const answer = simulate(files, { scenario: 'a.scenario.yaml' });
      assert.ok(answer.ok, JSON.stringify(answer));
      assertTime((answer.result.operations[0]?.endsMs ?? 0) / 1000, (3 * 600e9) / 4, speed);
    });
});

describe('two stores on one disk', () => {
  it('take as many writes as two stores with disks of half the speed', () => {
    const acceptedBytes = (machines: readonly number[], bandwidth: string) => {
      const plan = `  tikv: { disks: [{ bandwidth: ${bandwidth} }] }\nworkload: { qps: 50000, reads: 0 % }`;
      const answer = simulate(filesOf(machines, plan), { writes: true, untilMs: 6 * 3_600_000 });
      assert.ok(answer.ok);
      assert.equal(answer.result.writes?.limit, 'disk-bandwidth');
      return answer.result.writes.acceptedBytes;
    };
    const ratio = acceptedBytes([1, 1, 2, 2, 3, 3], '80 MB/s') / acceptedBytes([1, 2, 3, 4, 5, 6], '40 MB/s');
    assert.ok(Math.abs(ratio - 1) < 0.1, `${ratio}`);
  });
});
