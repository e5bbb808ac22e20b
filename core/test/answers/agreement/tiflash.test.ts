import { strict as assert } from 'node:assert';
import { simulate, survive } from '#core/index';
import { repairCell } from '#core/present/summaries/failure-cells';
import { byZone, exampleTopology, grid, serverAt } from '../../examples/topology';
import { screenOf } from '../simulate/screen';

const language = 'en';

/** Two TiKV in each of three zones. `zones`: that of each TiFlash node, 0 for none. */
function filesOf(zones: readonly number[], replicas: number, disk: string, pdConfig: readonly string[] = []) {
  const tiflash = zones.map((zone, at) =>
    serverAt(`10.0.9.${at + 1}`, zone === 0 ? '' : `learner_config: { server.labels: { zone: z${zone} } }`),
  );
  const plan = `workload: { tables: [{ name: t, rows: 1e9, row: 200 B, tiflash: ${replicas} }] }
observed: { regions: 120 }
hardware: { tikv: { disk: 2 TB }, tiflash: { disk: ${disk} } }
`;
  return [
    {
      path: 'a.yaml',
      text: exampleTopology({ levels: 'zone', tikv: grid(byZone, 3, 2), tiflash, pdConfig }),
    },
    { path: 'a.plan.yaml', text: plan },
  ];
}

/** `texts`: the repair in the table of `survive`, and in the summary of `simulate`. */
function repairsOf(files: ReturnType<typeof filesOf>, fail: string) {
  const [survived, simulated] = [survive(files, { all: true }), simulate(files, { fail })];
  assert.ok(survived.ok && simulated.ok);
  const entry = survived.result.levels
    .flatMap(({ failures }) => failures)
    .find(({ domains }) => domains.join() === fail);
  assert.ok(entry);
  const { figures } = screenOf(simulated.result);
  const simulatedText = figures.find(({ label }) => label === 'Repair')?.text ?? '';
  return { texts: [repairCell(entry, language).text, simulatedText] as const, heals: entry.heals };
}

describe('survive and simulate on the repair of TiFlash replicas', () => {
  const blocked = /TiFlash waits until (?:the )?(?:zone|machine)/;
  const rows = [
    ['the only node', [1], 1, '2 TB', 'zone=z1', blocked, blocked],
    ['a zone without TiFlash @all', [1], 1, '2 TB', 'zone=z2', /automatic/, /done after/],
    ['one of two nodes, two replicas @all', [1, 2], 2, '2 TB', 'machine=10.0.9.1', blocked, blocked],
    ['one of two nodes, one replica', [1, 2], 1, '2 TB', 'machine=10.0.9.1', /automatic/, /done after/],
    ['the same with small disks', [1, 2], 1, '40 GB', 'machine=10.0.9.1', /▲ no room/, /no room/],
    ['nodes of unknown location', [0, 0], 2, '2 TB', 'zone=z1', /unknown for TiFlash/, /done after/],
    ['no table has replicas @all', [1], 0, '2 TB', 'zone=z1', /automatic/, /done after/],
  ] as const;
  for (const [name, zones, replicas, disk, fail, inTable, inSimulation] of rows)
    it(name, () => {
      const { texts, heals } = repairsOf(filesOf(zones, replicas, disk), fail);
      assert.match(texts[0], inTable);
      assert.equal(heals, inTable.test('automatic'));
      assert.match(texts[1], inSimulation);
    });
});

describe('survive and simulate while PD repairs nothing', () => {
  const [halted, noLimit] = ['schedule.halt-scheduling: true', 'schedule.replica-schedule-limit: 0'];
  const rows = [
    [halted, 3, 'machine=10.0.9.1'],
    [halted, 7, 'machine=10.0.9.1'],
    [halted, 3, 'zone=z1'],
    [noLimit, 3, 'machine=10.0.9.1'],
    [noLimit, 3, 'zone=z1'],
  ] as const;
  for (const [setting, copies, fail] of rows)
    it(`${setting}, ${copies} replicas on 6 stores, ${fail} fails`, () => {
      const files = filesOf([1, 2, 3], 2, '2 TB', [setting, `replication.max-replicas: ${copies}`]);
      assert.deepEqual(repairsOf(files, fail).texts, ['▲ turned off', 'turned off']);
    });
});
