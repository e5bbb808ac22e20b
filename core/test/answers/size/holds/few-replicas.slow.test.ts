import { strict as assert } from 'node:assert';
import { check, type Outcome, survive } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../../lazy-size/library';

const hosts = (count: number, subnet: number) =>
  Array.from({ length: count }, (_, at) => ({ host: `10.0.${subnet}.${at + 1}` }));

/** Four stores with disks of 1 TB. */
function filesOf(replicas: number, plan: object = {}, more: object = {}): InputFile[] {
  const topology = {
    server_configs: { pd: { 'replication.max-replicas': replicas } },
    pd_servers: hosts(3, 1),
    tidb_servers: hosts(2, 2),
    tikv_servers: hosts(4, 3),
    ...more,
  };
  return [
    { path: 'topology.yaml', text: JSON.stringify(topology) },
    {
      path: 'topology.plan.yaml',
      text: JSON.stringify({ hardware: { default: { disk: '1 TB' } }, ...plan }),
    },
  ];
}

function resultOf<Answer>(answer: Outcome<Answer>): Answer {
  assert.ok(answer.ok);
  return answer.result;
}

const repairCauses = (files: readonly InputFile[]) =>
  resultOf(survive(files)).levels.flatMap(({ failures }) =>
    failures.flatMap(({ breaches }) =>
      breaches.flatMap(({ what, cause }) => (what === 'repair' ? cause : [])),
    ),
  );

describe('the room for a repair with few replicas', () => {
  // A disk may be filled to 74 %. Three of the four disks must hold everything if a store can be rebuilt.
  for (const [replicas, disks, isRebuilt] of [
    [1, 4, false],
    [2, 4, false],
    [3, 3, true],
  ] as const) {
    for (const repair of ['anywhere', 'in-place'])
      it(`lets ${replicas} replicas fill ${disks} disks with the repair ${repair}`, () => {
        const { holds, outcome } = resultOf(size(filesOf(replicas, { objectives: { repair } })));
        assert.ok(Math.abs((holds?.usedBytes ?? 0) / (disks * 0.74e12) - 1) < 0.02);
        assert.equal(/PD rebuilds|to rebuild/.test(JSON.stringify(holds)), isRebuilt);
        assert.equal(outcome.status === 'failed', !isRebuilt);
      });

    it(`${isRebuilt ? 'lacks' : 'needs no'} room with ${replicas} replicas on disks that are 70 % full`, () => {
      const files = filesOf(replicas, { observed: { storeUsed: '700 GB' } });
      const { needs, budgets } = resultOf(size(files));
      const seen = {
        order: (needs.find(({ component }) => component === 'tikv')?.count.mid ?? 0) > 4,
        budget: budgets.some(({ parts }) =>
          parts.some(({ name, bytes }) => name === 'repair' && bytes.mid > 0),
        ),
        rule: resultOf(check(files)).files.some(({ findings }) =>
          findings.some(({ code }) => code.includes('no-room')),
        ),
        survive: repairCauses(files).length > 0,
        statedFill:
          repairCauses(filesOf(replicas, { hardware: {}, observed: { storeUsed: '70 %' } })).length > 0,
      };
      for (const [where, lacksRoom] of Object.entries(seen)) assert.equal(lacksRoom, isRebuilt, where);
    });
  }

  it('sets no limit with one replica on unequal disks', () => {
    const { holds } = resultOf(size(filesOf(1, { hosts: { '10.0.3.1': { disk: '500 GB' } } })));
    assert.equal(holds?.usedBytes, holds?.usedBytesWithoutRepair);
    assert.deepEqual(holds?.fills?.rows, []);
  });

  it('is still needed for a store that is emptied', () => {
    const stores = hosts(4, 3).map((store, at) => ({ ...store, offline: at === 0 }));
    const files = filesOf(1, { observed: { storeUsed: '700 GB' } }, { tikv_servers: stores });
    assert.ok(repairCauses(files).includes('no-room'));
  });

  it('is still kept for TiFlash, which copies from TiKV', () => {
    const plan = { workload: { tables: [{ name: 't', size: '500 GB', tiflash: 2 }] } };
    const { budgets } = resultOf(size(filesOf(1, plan, { tiflash_servers: hosts(3, 4) })));
    const withRoom = budgets.filter(({ parts }) =>
      parts.some(({ name, bytes }) => name === 'repair' && bytes.mid > 0),
    );
    assert.deepEqual(
      withRoom.map(({ scope }) => scope),
      ['10.0.4.1:9000'],
    );
  });

  it('is kept if only some data has too few voters, without promising to rebuild all of it', () => {
    const text = 'CREATE PLACEMENT POLICY two FOLLOWERS=1; CREATE TABLE t (id INT) PLACEMENT POLICY=two;';
    const { holds } = resultOf(size([...filesOf(3), { path: 'policies.sql', text }]));
    assert.match(holds?.fills?.rows[0]?.effect ?? '', /\bquorum\b/);
  });
});
