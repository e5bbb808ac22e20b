import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { check } from '#core/check/check';
import { survive } from '#core/commands/survive';
import type { InputFile } from '#core/workspace/files';
import { runs } from '../../../tools/mocha/runs';
import { size } from '../lazy-size/command';

interface Row {
  readonly title: string;
  /** Machines in each zone, a TiKV with 1 TB on each. */
  readonly zones: readonly number[];
  /** Of each disk, in percent. */
  readonly full: number;
  readonly settings?: string;
  /** Regions that stay one copy short once the worst machine is lost, in percent. */
  readonly lacking: number;
  /** All copies find room, but a disk reaches PD's limit. */
  readonly fills?: true;
}

const rows: readonly Row[] = [
  { title: '55 × 4 / 3 = 73 %', zones: [4], full: 55, lacking: 0 },
  { title: '3 × 10 of 70 find a place; 40 of 280 / 3 do not', zones: [4], full: 70, lacking: 43 },
  { title: '4 × 10 of 70 find a place; 30 of 350 / 3 do not', zones: [5], full: 70, lacking: 26 },
  { title: 'the other machine of the zone gets all: 35 × 2 = 70 %', zones: [2, 2, 2], full: 35, lacking: 0 },
  {
    title: 'it fills up, and the rest goes to the other zones',
    zones: [2, 2, 2],
    full: 60,
    lacking: 0,
    fills: true,
  },
  { title: 'two zones of unequal size, and room all over', zones: [3, 2], full: 30, lacking: 0 },
  {
    title: 'three replicas on three machines: no place, however much room',
    zones: [3],
    full: 70,
    lacking: 0,
  },
  {
    title: 'the other machine of the zone has room for 35 of 45; 10 of 270 / 3 find none',
    zones: [2, 2, 2],
    full: 45,
    settings: 'replication.isolation-level: zone',
    lacking: 11,
  },
  {
    title: '65 × 4 / 3 = 87 %, and PD fills disks up to 90 %',
    zones: [4],
    full: 65,
    settings: 'schedule.low-space-ratio: 0.9',
    lacking: 0,
  },
];

function filesOf({ zones, full, settings = '' }: Row): InputFile[] {
  const machines = zones.flatMap((count, zone) =>
    Array.from({ length: count }, (_, at) => ({ host: `10.0.${zone}.${at}`, zone: `z${zone}`, at })),
  );
  const stores = machines.map(
    ({ host, zone, at }) =>
      `  - { host: ${host}, config: { server.labels: { zone: ${zone}, host: ${zone}-${at} } } }\n`,
  );
  const text = `server_configs:
  pd:
    replication.location-labels: [zone, host]
    ${settings}
pd_servers: [{ host: 10.0.9.1 }, { host: 10.0.9.2 }, { host: 10.0.9.3 }]
tidb_servers: [{ host: 10.0.8.1 }, { host: 10.0.8.2 }]
tikv_servers:
${stores.join('')}`;
  const plan = `objectives: { repair: in-place }\nhardware: { tikv: { disk: 1 TB } }\nobserved: { regions: ${machines.length * 1000}, storeUsed: ${full * 10} GB, otherFiles: 0 }\n`;
  return [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

describe('room for the copies of a lost machine', () => {
  for (const row of rows) {
    it(`${row.zones.join(' + ')} machines, ${row.full} % full: ${row.title}`, () => {
      const files = filesOf(row);
      const findings = check(files, { language: 'en' }).files.flatMap((file) => file.findings);
      const found = findings.find(({ code }) => code === 'resources/no-room-after-loss');
      const said = row.lacking > 0 ? 'cannot rebuild' : row.fills ? 'fills' : undefined;
      assert.equal(/cannot rebuild|fills/.exec(found?.message ?? '')?.[0], said);
      assert.equal(found?.severity, said && 'warning');
      const answer = survive(files, { language: 'en' });
      assert.ok(answer.ok);
      const hosts = answer.result.levels.find(({ level }) => level === 'host')?.failures ?? [];
      const lacking = Math.max(
        0,
        ...hosts.map(({ domains, healing }) => (domains.length === 1 ? (healing.lacking ?? 0) : 0)),
      );
      assert.ok(
        Math.abs(lacking * 100 - row.lacking) <= 4 && lacking > 0 === row.lacking > 0,
        `survive: ${lacking}`,
      );
    });
  }

  it('warns exactly where size finds no room, and names the month of size', () => {
    const drawn = fc.record({
      zones: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 3, maxLength: 4 }),
      full: fc.integer({ min: 20, max: 85 }),
      settings: fc.constantFrom('', 'replication.isolation-level: zone'),
      survive: fc.constantFrom('none', 'host'),
    });
    const property = fc.property(drawn, ({ survive, ...row }) => {
      const [topology, plan] = filesOf({ ...row, title: '', lacking: 0 });
      assert.ok(topology && plan);
      const more = `workload: { growth: 60 %/year }\nobjectives: { survive: ${survive} }\n`;
      const files = [topology, { ...plan, text: plan.text + more }];
      const findings = check(files, { language: 'en' }).files.flatMap((file) => file.findings);
      const found = (name: string) => findings.find(({ code }) => code === `resources/${name}`)?.message;
      const answer = size(files, { language: 'en' });
      assert.ok(answer.ok);
      const { budgetsToday, uses, growth, outcome } = answer.result;
      const repair = outcome.conditions.find(({ what }) => what === 'repair')?.reason;
      assert.equal(
        (found('no-room-after-loss') ?? found('low-space')) !== undefined,
        budgetsToday.some(({ resource, status }) => resource === 'disk' && status === 'failed') ||
          repair?.includes(', but ') === true,
      );
      const { month, daysLeft = 0 } = uses.find(({ resource }) => resource === 'disk-space') ?? {};
      // A missed objective names the same order, so the note is then left out.
      const missed = findings.find(({ code }) => code === 'plan/objective-missed');
      const ahead = found('low-space-ahead');
      assert.equal(ahead !== undefined || (missed !== undefined && Boolean(month)), Boolean(month));
      if (!month) return;
      assert.equal(growth.find(({ limit }) => limit === 'lowSpace')?.month, month);
      const wholeMonths = Math.floor((daysLeft * 12) / 365);
      if (ahead?.startsWith('Add')) assert.ok(answer.result.needs.some(({ short }) => short));
      else if (ahead && wholeMonths > 2) assert.match(ahead, new RegExp(`in about ${wholeMonths}\\smonths`));
    });
    fc.assert(property, runs(25));
  });

  it('is checked from PD’s counts if there is no plan', () => {
    const [topology] = filesOf({ title: '', zones: [4], full: 0, lacking: 0 });
    assert.ok(topology !== undefined);
    const found = (usedGib: number, state = 'Up') => {
      const stores = [0, 1, 2, 3].map((at) => ({
        store: {
          id: at + 1,
          address: `10.0.0.${at}:20160`,
          labels: [
            { key: 'zone', value: 'z0' },
            { key: 'host', value: `z0-${at}` },
          ],
          state_name: at === 0 ? state : 'Up',
        },
        status: {
          capacity: '1000GiB',
          available: `${1000 - usedGib}GiB`,
          used_size: `${usedGib}GiB`,
          region_count: 3000,
          region_size: 600_000,
        },
      }));
      const dump = {
        path: 'state/store.json',
        text: JSON.stringify({ count: 4, stores }),
        state: true,
      } as const;
      const { files } = check([topology, dump], { language: 'en' });
      const all = files.flatMap(({ findings }) => findings);
      return all.find(({ code }) => code === 'resources/no-room-after-loss')?.message ?? 'room';
    };
    assert.equal(found(550), 'room');
    assert.match(found(700), /If host z0-0 .* cannot rebuild/);
    // The copies of a store that is down already find no room either.
    assert.match(found(700, 'Down'), /cannot rebuild/);
  });

  it('is only information if it depends on the assumed compression', () => {
    const [topology] = filesOf({ title: '', zones: [4], full: 0, lacking: 0 });
    assert.ok(topology !== undefined);
    const severityAt = ([data, formulas]: readonly [string, string]) => {
      const text = `workload: { data: ${data} }\nhardware: { tikv: { disk: 1 TB } }\nformulas: { ${formulas} }\n`;
      const { files } = check([topology, { path: 'topology.plan.yaml', text }], { language: 'en' });
      const all = files.flatMap(({ findings }) => findings);
      return all.find(({ code }) => code === 'resources/no-room-after-loss')?.severity;
    };
    const known = 'compression_ratio: 0.44, space_amplification: 1';
    // A byte takes 0.33 to 0.73 on disk, 0.44 most likely; three machines hold 0.8 TB of each copy.
    const cases = [
      ['1.6 TB', ''],
      ['2 TB', ''],
      ['2 TB', known],
    ] as const;
    assert.deepEqual(cases.map(severityAt), [undefined, 'information', 'warning']);
  });
});
