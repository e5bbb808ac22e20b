import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { simulate, survive } from '#core/index';
import { statusMarks } from '#core/model/results/outcome';
import { repairCell } from '#core/present/summaries/failure-cells';
import { byZone, exampleTopology, grid, twoPerMachine, withLabels } from '../../examples/topology';
import { size } from '../../lazy-size/library';
import { screenOf } from '../simulate/screen';

const language = 'en';
const apart = { pd: ['10.0.9.1', '10.0.9.2', '10.0.9.3'], tidb: ['10.0.8.1', '10.0.8.2'] };

function filesOf(topology: string, plan: string) {
  return [
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: plan },
  ];
}

type Files = ReturnType<typeof filesOf>;

/** The repair in the table of `survive`, and in the summary of `simulate` in the words of a cell. */
function repairsOf(files: Files, fail: string): string[] {
  const [survived, simulated] = [survive(files, { all: true }), simulate(files, { fail })];
  assert.ok(survived.ok && simulated.ok);
  const entry = survived.result.levels
    .flatMap(({ failures }) => failures)
    .find(({ domains }) => domains.join() === fail);
  const tile = screenOf(simulated.result).figures.find(({ label }) => label === 'Repair');
  assert.ok(entry && tile);
  const text = tile.text
    .replace(/done after.*/, 'automatic')
    .replace(/until (\w+) .* is back or replaced/, 'until the $1 is back')
    .replace('stuck, because the disks have ', '');
  const mark = tile.status ? statusMarks[tile.status] : text === 'automatic' ? '✓' : '–';
  return [repairCell(entry, language).text, `${mark} ${text}`];
}

/** Whether `size` orders stores, and the severity of `no-room-after-loss`. */
function roomOf(files: Files): string {
  const sized = size(files, { language });
  assert.ok(sized.ok);
  const isShort = sized.result.needs.some(({ component, short }) => component === 'tikv' && short !== null);
  const found = check(files, { language })
    .files.flatMap(({ findings }) => findings)
    .find(({ code }) => code === 'resources/no-room-after-loss');
  return `${isShort ? 'short' : 'enough'}, ${found?.severity ?? 'no finding'}`;
}

describe('survive and simulate have one word for a repair', () => {
  const tikv = grid(byZone, 3, 2);
  const rows = [
    ['a spare store', { levels: 'zone', tikv, ...apart }, 'machine=10.0.1.1', '✓ automatic'],
    ['no spare store', apart, 'machine=10.0.1.1', '– waits until the machine is back'],
    ['no quorum', { levels: 'zone', tikv: grid(byZone, 2, 2), ...apart }, 'zone=z1', '✕ impossible'],
    ['no PD', { levels: 'zone', tikv, pd: ['10.0.1.1'] }, 'zone=z1', '✕ impossible'],
  ] as const;
  for (const [name, parts, fail, word] of rows)
    it(`${name}: ${word}`, () => {
      const files = filesOf(exampleTopology(parts), 'observed: { regions: 60 }\n');
      assert.deepEqual(repairsOf(files, fail), [word, word]);
    });
});

describe('the room for a repair', () => {
  const measured = 'formulas: { compression_ratio: 0.5, space_amplification: 1 }\n';

  // Two stores in each zone. After a loss one holds all 700 GB, and a TiDB takes 130 GB of the usable 800.
  const neighbours = [
    ['TiDB on machines of its own', apart.tidb, '✓ automatic', 'enough, no finding', ' @all'],
    ['TiDB beside the other store of the zone', ['10.0.1.2', '10.0.8.1'], '▲ no room', 'short, warning'],
  ] as const;
  for (const [name, tidb, word, room, tier = ''] of neighbours)
    it(`${name}: ${word}${tier}`, () => {
      const pdConfig = ['replication.isolation-level: zone'];
      const files = filesOf(
        exampleTopology({ levels: 'zone', pdConfig, tikv: grid(byZone, 3, 2), ...apart, tidb }),
        `workload: { data: 1.4 TB }\nobserved: { regions: 120 }\nhardware: { default: { disk: 1 TB } }\n${measured}`,
      );
      assert.deepEqual([...repairsOf(files, 'machine=10.0.1.1'), roomOf(files)], [word, word, room]);
    });

  // Six machines, each with two stores on disks of their own. 12 × 700 GB fit on 11 stores, and not on 10.
  const losses = [
    [600, '', 'enough, no finding'],
    [700, '', 'short, warning'],
    [700, 'survive: store', 'enough, no finding'],
    [700, 'survive: host', 'short, warning'],
    [750, '', 'short, warning'],
    [750, 'survive: none', 'enough, no finding'],
  ] as const;
  for (const [used, objective, room] of losses)
    it(`${used} GB on each store, ${objective || 'no objective'}: ${room}`, () => {
      const tikv = twoPerMachine(
        (host, port) => [`data_dir: /d${port}/tikv`, withLabels(`host: h${host}`)],
        6,
      );
      const plan = `objectives: { ${objective} }
observed: { regions: 12000, storeUsed: ${used} GB, otherFiles: 0 }
hardware: { tikv: { disks: [{ path: /d20160, size: 1 TB }, { path: /d20161, size: 1 TB }] } }\n`;
      assert.equal(roomOf(filesOf(exampleTopology({ levels: 'host', tikv, ...apart }), plan)), room);
    });
});

describe('the room for a repair, where a dump says how full the disks are', () => {
  // Four stores of 1 TiB. After a loss each of the others holds a third more.
  const tikv = grid(byZone, 4, 1);
  const dumpOf = (usedGib: number) => {
    const stores = [1, 2, 3, 4].map((id) => ({
      store: {
        id,
        address: `10.0.${id}.1:20160`,
        state_name: 'Up',
        labels: [{ key: 'zone', value: `z${id}` }],
      },
      status: {
        capacity: '1TiB',
        available: `${1024 - usedGib}GiB`,
        used_size: `${usedGib}GiB`,
        region_count: 90,
      },
    }));
    return { path: 'state/store.json', text: JSON.stringify({ count: 4, stores }), state: true as const };
  };
  const rows = [
    [500, 'enough, no finding'],
    [700, 'short, warning'],
  ] as const;
  for (const [used, room] of rows)
    it(`${used} GiB on each store, with an empty plan and without one: ${room}`, () => {
      const files = [
        dumpOf(used),
        ...filesOf(exampleTopology({ levels: 'zone', tikv, ...apart }), 'objectives: {}\n'),
      ];
      assert.deepEqual([roomOf(files), roomOf(files.slice(0, -1))], [room, room]);
    });
});
