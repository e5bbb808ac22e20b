import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { threeZones } from '../../../../core/test/three-zones';
import { runInProcess } from '../in-process';

// Six stores of 2 TB can repair a loss up to 7.9 TB. 7.2 TB and 8 GB a day reach that on 30 April 2026.
const [asOf, later] = ['2026-02-02', '2026-07-01'];
const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB }, tikv: { disk: 2 TB } }';
const plan = `asOf: ${asOf}\nworkload:\n  sizeOnDisk: 7.2 TB\n  growthOnDisk: 8 GB/day\n  qps: 6000\nobserved:\n  otherFiles: 0\n${hardware}`;

describe('the day on which a plan file is judged', () => {
  let cwd = '';
  const write = (text: string) => {
    for (const file of threeZones(text)) writeFileSync(join(cwd, file.path), file.text);
  };
  const run = (line: string, clock = later) =>
    runInProcess({ args: line.split(' '), cwd, env: {}, today: () => clock });
  const json = async (line: string) => JSON.parse((await run(`${line} --format json`)).out);
  beforeEach(() => {
    cwd = mkdtempSync(join(tmpdir(), 'regionwise-'));
    write(plan);
  });
  afterEach(() => rmSync(cwd, { recursive: true }));

  for (const line of [
    'check . --fail-on warning --all',
    'survive . --require host',
    'simulate . --fail zone=z1',
    'why . --fail zone=z1',
    'change . .',
  ])
    it(`keeps the exit code of \`${line}\`, which names it${/^(?:check|survive)/.test(line) ? '' : ' @all'}`, async () => {
      const [first, last] = [await run(line, asOf), await run(line, '2030-01-01')];
      assert.equal(last.code, first.code);
      // Findings judge the figures, and every answer the amounts that are expected today.
      const isCheck = line.startsWith('check');
      const wanted = isCheck ? first : await run(`${line} --today 2030-01-01`, asOf);
      assert.equal(last.out, wanted.out.replaceAll(' --today 2030-01-01', ''));
      assert.match(first.out, /figures .*(?:of|from) 2 February 2026/);
      assert.match((await run(`${line} --today ${later}`)).out, /for 1 July 2026/);
    });

  it('does not change the fingerprint of a finding', async () => {
    const full = plan.replace('7.2 TB', '8.5 TB');
    const findings = async (text: string) => {
      write(text);
      const { files } = await json('check .');
      return files.flatMap((file: { findings: { fingerprint: string }[] }) =>
        file.findings.map(({ fingerprint }) => fingerprint),
      );
    };
    const dated = await findings(full);
    assert.notDeepEqual(dated, []);
    assert.deepEqual(await findings(full.replace(/^asOf.*\n/, '')), dated);
  });

  it('never makes `survive` unsafe by an estimate', async () => {
    write(plan.replace('qps: 6000', 'qps: 6000\n  qpsGrowth: 300 %/year'));
    const { outcome, safety } = await json('survive . --require host --today 2028-02-02');
    assert.deepEqual([outcome.status, safety.answer], ['warning', 'safe']);
  });

  // 7.2 TB grow by 0.8 % in 7 days, and by 1.6 % in 14.
  for (const [day, isNews] of [
    ['2026-02-09', false],
    ['2026-02-16', true],
  ] as const)
    for (const command of ['size', 'compare'])
      it(`${isNews ? 'gives' : 'leaves out'} the growth until ${day} in \`${command}\``, async () =>
        assert.equal(/The files give/.test((await run(`${command} .`, day)).out), isNews));

  it('follows the clock in `compare`, which gives both amounts', async () => {
    // 149 days of 8 GB are 1.19 TB.
    const { out, code } = await run('compare .');
    assert.match(out, /^▲.*7\.2 TB .*2 February 2026.* 8\.39 TB/s);
    assert.equal(code, 0);
  });

  // The last day is 87 days after the day of 7.2 TB. With 4 GB a day it is 175 days, and 7.2 TB × 1.2^x reach 7.9 TB
  // after 185.7 days.
  for (const [flags, neededBy, tag] of [
    ['', '2026-04-30', ''],
    [' --size-on-disk 7.2TB', '2026-09-26', ''],
    // Beside a measured fill, other files of 0 leave no placeholder file. So 0.8 TB are left, or 100 days.
    [' --set observed.storeUsed=1.2TB', '2026-10-09', ' @all'],
    [' --size-on-disk 7.2TB --set asOf=2026-03-01', '2026-05-27', ' @all'],
    [' --set workload.growthOnDisk=4GB/day', '2026-07-27', ' @all'],
    [' --growth 20%', '2026-08-06', ' @all'],
  ] as const)
    it(`gives \`size .${flags}\` a deadline near ${neededBy}${tag}`, async () => {
      assertNear(await json(`size . --brief${flags}`), neededBy);
    });

  // The later of the two counts. A dump's 7.2 TB include the placeholders, so they last 100 days, until 8 TB.
  for (const [dumpDay, neededBy] of [
    ['2026-01-01', '2026-04-30'],
    ['2026-06-01', '2026-09-09'],
  ] as const)
    it(`gives the remedies a deadline near ${neededBy} with a dump of ${dumpDay}`, async () => {
      mkdirSync(join(cwd, 'state'));
      writeFileSync(join(cwd, 'state/stores.json'), dumpOf(dumpDay));
      const size = await json('size . --brief --state state');
      assertNear(size, neededBy);
      assert.equal(
        size.remedies[0].purchases[0].daysLeft,
        size.needs.find((need: { short: unknown }) => need.short).short.daysLeft,
      );
    });

  it('is added to events by `check --fix`', async () => {
    write('workload:\n  qps: 10\n  events: [{ name: sale, from: 2026-11-11, qps: 2x }]');
    assert.equal((await run('check . --fix')).code, 0);
    assert.match(readFileSync(join(cwd, 'topology.plan.yaml'), 'utf8'), /^asOf: 2026-07-01\nworkload:/);
  });
});

function assertNear(
  size: { remedies: { kind: string; purchases: { neededBy: string }[] }[] },
  day: string,
): void {
  const found = size.remedies.find(({ kind }) => kind === 'nodes')?.purchases[0]?.neededBy ?? '';
  assert.ok(Math.abs(Date.parse(found) - Date.parse(day)) <= 3 * 86_400_000, found);
}

function dumpOf(day: string): string {
  const stores = [1, 2, 3].flatMap((zone) =>
    [0, 1].map((at) => ({
      store: {
        id: 2 * zone + at,
        address: `10.0.${zone}.${at + 11}:20160`,
        state_name: 'Up',
        labels: [
          { key: 'zone', value: `z${zone}` },
          { key: 'host', value: `h${zone}-${at}` },
        ],
      },
      status: {
        ...{ capacity: '1.819TiB', available: '745GiB', used_size: '1.0914TiB' },
        ...{ region_count: 12_000, leader_count: 4000, last_heartbeat_ts: `${day}T12:00:00Z` },
      },
    })),
  );
  return JSON.stringify({ count: stores.length, stores });
}
