import { strict as assert } from 'node:assert';
import { change, simulate } from '#core/index';
import { Effort } from '#core/simulator/pd/effort';

function cluster(tikv: number, tiflash: number, disk: string, tables: string) {
  const hosts = (net: number, length: number) =>
    JSON.stringify(Array.from({ length }, (_, at) => ({ host: `10.0.${net}.${at + 1}` })));
  const topology = `pd_servers: ${hosts(1, 3)}
tidb_servers: ${hosts(2, 2)}
tikv_servers: ${hosts(3, tikv)}
tiflash_servers: ${hosts(4, tiflash)}
`;
  const plan = `version: v8.5.4
hardware: { default: { cpu: 16, memory: 64 GiB, disk: ${disk} } }
workload: { tables: [${tables}] }
`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

const table = (megabytes: number) => `{ name: a, size: ${megabytes} MB, tiflash: 1 }`;

describe('balancing a few Regions on small disks', () => {
  for (const disk of ['20 GiB', '50 GiB'])
    for (const megabytes of [1, 100, 2000])
      for (const [tikv, tiflash] of [
        [3, 2],
        [4, 1],
        [7, 4],
      ] as const)
        it(`ends within an hour: ${megabytes} MB on ${tikv} TiKV and ${tiflash} TiFlash of ${disk}`, () => {
          const answer = change(
            cluster(3, 1, disk, table(megabytes)),
            cluster(tikv, tiflash, disk, table(megabytes)),
          );
          assert.ok(answer.ok, answer.ok ? '' : answer.problem);
          const { minutes, refused } = answer.result;
          assert.deepEqual(refused, []);
          assert.ok(minutes !== null && minutes.mid < 60, `${minutes?.mid} min`);
        });

  it('does not keep the other stores from being balanced', () => {
    const files = (tikv: number, tiflash: number) =>
      cluster(tikv, tiflash, '1 TB }, tiflash: { disk: 20 GiB', `${table(100)}, { name: b, size: 200 GB }`);
    const [alone = 0, withTiflash = 0] = [1, 2].map((tiflash) => {
      const answer = change(files(3, 1), files(6, tiflash));
      assert.ok(answer.ok);
      return answer.result.steps.reduce((bytes, { effect }) => bytes + effect.bytesMoved, 0);
    });
    assert.ok(Math.abs(withTiflash / alone - 1) < 0.05, `${withTiflash} and ${alone} bytes`);
  });
});

describe('a simulation that reaches its limit of work', () => {
  // The real limit takes many seconds to reach, so all work counts 10,000 times here.
  const { add } = Effort.prototype;
  beforeEach(() => {
    Effort.prototype.add = function (kind, count = 1) {
      add.call(this, kind, count * 10_000);
    };
  });
  afterEach(() => {
    Effort.prototype.add = add;
  });

  const files = (tikv: number) => cluster(tikv, 1, '1 TB', table(200_000));
  const scenario = (text: string) =>
    simulate([...files(4), { path: 'a.scenario.yaml', text: `topology: topology.yaml\n${text}\n` }], {
      scenario: 'a.scenario.yaml',
    });
  const questions = {
    'a scale-out': () => change(files(3), files(6)),
    'a repair': () => simulate(files(4), { fail: 'machine=10.0.3.1' }),
    'a restart': () => scenario('events: [{ at: 0 s, do: restart }]'),
  };
  for (const [name, ask] of Object.entries(questions))
    it(`says so instead of a verdict, always at the same point: ${name}`, () => {
      const answer = ask();
      assert.match(answer.ok ? 'a verdict' : answer.problem, /reached its limit of work after \d/);
      assert.deepEqual(ask(), answer);
    });
});
