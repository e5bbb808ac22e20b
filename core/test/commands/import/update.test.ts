import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { render } from '#core/base/messages/message';
import { addDays } from '#core/base/units/day';
import { updateImport } from '#core/commands/import/update';

// Six stores of 2 TB can repair the loss of one up to 74 % × 5 × 2 TB = 7.4 TB.
const topology = readFileSync('samples/quarterly/topology.yaml', 'utf8');
const disks = 'hardware:\n  tikv: { disk: 2 TB }\n';
const today = '2027-03-01';

/** Returns 31 days that end with `gb` on `last`. */
function csv(gb = 7000, rate = 20, last = today, names = ['bytes']): string {
  const row = (ago: number) => [
    addDays(last, -ago),
    ...names.map(() => Math.round(((gb - rate * ago) * 1e9) / names.length)),
  ];
  return [['date', ...names], ...Array.from({ length: 31 }, (_, ago) => row(ago)), []].join('\n');
}

function attempt(texts: Record<string, string>, history = csv()) {
  const files = Object.entries(texts).map(([path, text]) => ({ path, text }));
  return updateImport({ topology: 'prod.yaml', files }, [{ path: 'a.csv', text: history }], {
    language: 'en',
    today,
  });
}

function update(texts: Record<string, string>, history = csv()) {
  const answer = attempt(texts, history);
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  const written = Object.fromEntries(answer.result.files.map(({ path, text }) => [path, String(text)]));
  assert.deepEqual(Object.keys(written), ['prod.plan.yaml', 'state/history.csv']);
  return { ...answer.result.result, written, plan: written['prod.plan.yaml'] ?? '' };
}

/** The figures of 100 days ago. */
const dated = (lines: string) => `asOf: 2026-11-21\nworkload:\n  ${lines.replaceAll('\n', '\n  ')}\n`;
const measuredRate = (gb: number) =>
  `growthOnDisk: { low: ${gb - 1} GB/day, mid: ${gb} GB/day, high: ${gb + 1} GB/day } # CSV, 2026-11-21: ${gb} GB/day since 2026-10-01`;

describe('an update with a history', () => {
  // An even growth has a range of 15 % on each side.
  const growthOnDisk = { low: '17 GB/day', mid: '20 GB/day', high: '23 GB/day' };
  const renewed = (more = {}) => ({ asOf: today, workload: { sizeOnDisk: '7 TB', ...more } });
  for (const [name, plan, expected, warning = /^$/] of [
    ['an empty file', '# mine\n', renewed({ growthOnDisk })],
    ['a map in braces', 'workload: { qps: 5 } # mine\n', renewed({ growthOnDisk, qps: 5 })],
    ['JSON', '{\n  "workload": {\n    "qps": 5\n  }\n}\n', renewed({ growthOnDisk, qps: 5 })],
    ['a dated amount of the user’s', dated('innodbSize: 1 TB # mine'), renewed({ growthOnDisk })],
    ['a dated range', dated('data:\n  low: 1 TB\n  mid: 2 TB\n  high: 3 TB'), renewed({ growthOnDisk })],
    ['a dated share', 'asOf: 2026-11-21\r\nobserved:\r\n  storeUsed: 55 %\r\n', renewed({ growthOnDisk })],
    [
      'the growth of 0.7.0',
      'workload:\n  growth: 7 GB/day # Prometheus, 2026-11-21: a line\n',
      renewed({ growthOnDisk }),
    ],
    ['a measured growth', dated(measuredRate(5)), renewed({ growthOnDisk })],
    [
      'a growth that the user has corrected',
      dated(measuredRate(5).replace(/\{.*\}/, '21 GB/day')),
      renewed({ growthOnDisk: '21 GB/day' }),
    ],
    [
      'a growth that the history contradicts',
      dated('growth: 10 %/year'),
      renewed({ growth: '10 %/year' }),
      /contradicts your workload.growth, which gives 1.83 GB/,
    ],
    [
      'an amount without a date',
      'workload:\n  data: 1 TB\n',
      { workload: { data: '1 TB', growthOnDisk } },
      /its own workload.data/,
    ],
    [
      'a share without a date',
      'observed: { storeUsed: 5 % }\n',
      { observed: { storeUsed: '5 %' }, workload: { growthOnDisk } },
      /its own observed.storeUsed/,
    ],
  ] as const)
    it(`writes into ${name}, and then changes nothing more`, () => {
      const first = update({ 'prod.plan.yaml': plan });
      assert.deepEqual(parse(first.plan), expected);
      assert.match(first.warnings.join(), warning);
      assert.equal(first.plan.includes('# mine'), plan.includes('# mine'));
      assert.deepEqual(update(first.written).written, first.written);
    });

  // From 7.01 TB at 20 GB a day, 7.9 TB last for 44 days.
  for (const [lines, gb, rate, expectedGb, verdict] of [
    [`sizeOnDisk: 3 TB\n${measuredRate(2)}`, 3200, 2, 3200, 'ok The last forecast held'],
    [
      `sizeOnDisk: 3 TB\n${measuredRate(2)}\nevents: [{ from: 2027-01-01, sizeOnDisk: 1 TB }]`,
      4200,
      2,
      4200,
      'warning The last forecast held',
    ],
    [`sizeOnDisk: 3 TB\n${measuredRate(2)}`, 3500, 5, 3200, 'warning The data grew faster than expected'],
    [
      `sizeOnDisk: 5 TB\n${measuredRate(2)}`,
      7010,
      20,
      5200,
      'warning Add 3 TiKV by 20 March 2027 | The data grew faster than expected',
    ],
    [
      `sizeOnDisk: 5 TB\n${measuredRate(20)}`,
      5200,
      2,
      7000,
      'ok The planned order can wait | The data grew less than expected',
    ],
    [
      'sizeOnDisk: 5 TB\ngrowthOnDisk: 1 GB/day',
      7010,
      20,
      5100,
      'warning Add 3 TiKV by 20 March 2027 | The plan file expects too little data',
    ],
  ] as const)
    it(`says “${verdict}”`, () => {
      const { outcome, history } = update(
        { 'prod.yaml': topology, 'prod.plan.yaml': dated(lines) + disks },
        csv(gb, rate),
      );
      const said = [outcome.headline.split(',')[0], ...(outcome.reason?.split('.', 1) ?? [])].join(' | ');
      assert.deepEqual(
        [`${outcome.status} ${said}`, history?.expected?.bytes.mid],
        [verdict, expectedGb * 1e9],
      );
    });

  it('writes the space of five replicas as that of three', () => {
    const five = topology.replace('  pd:\n', '  pd:\n    replication.max-replicas: 5\n');
    const { plan, history } = update({
      'prod.yaml': five,
      'prod.plan.yaml': dated(`sizeOnDisk: 3 TB\n${measuredRate(12)}`),
    });
    const { sizeOnDisk, growthOnDisk: growth } = parse(plan).workload;
    assert.deepEqual([sizeOnDisk, growth.mid, history?.expected?.bytes.mid], ['4.2 TB', '12 GB/day', 7e12]);
  });

  it('adds to the kept history in either order, and keeps the newer amount', () => {
    const older = csv(6000, 20, addDays(today, -50));
    const [one, other] = [update(update({}, older).written), update(update({}).written, older)];
    assert.deepEqual(
      [one.history?.from, parse(one.plan), other.written],
      ['2026-12-11', renewed({ growthOnDisk }), one.written],
    );
  });

  for (const [texts, history, cause] of [
    [
      { 'prod.yaml': topology },
      csv(1000, 3, today, ['10.0.1.11:20180']),
      /only 1 of the 6 stores.*joined by time/,
    ],
    [{ 'prod.yaml': topology }, csv(2000, 3, today, ['prod-tikv-0', 'prod-tikv-1']), /only 2 of the 6/],
    [{ 'state/history.csv': csv(3000) }, csv(), /has 7 TB on 1 March 2027, but state\/history.csv has 3 TB/],
    [
      { 'state/history.csv': 'date,bytes\n2027-01-01,6 TB\n2027-13-01,6 TB\n' },
      csv(),
      /history.csv:3: .* Nothing was updated/,
    ],
    [{ 'prod.yaml': topology }, '', /^a.csv is empty/],
    [{ 'prod.yaml': topology }, '\r\n \n', /^a.csv is empty\./],
    [{ 'prod.yaml': topology }, 'sprint,used\nS1,5 TB\n', /^a.csv is in no known/],
    [{ 'prod.yaml': topology }, 'week,used\nW1,5 TB\n', /^a.csv:2: The time/],
    [{ 'prod.plan.yaml': 'workload: [' }, csv(), /not a plan file in valid YAML/],
  ] as const)
    it(`refuses with ${cause}`, () => {
      const answer = attempt(texts, history);
      assert.match(answer.ok ? '' : render(answer.problem, 'en'), cause);
    });
});

describe('an update whose export lacks the available space', () => {
  // Five points of the six disks are 600 GB, so the limit of 7.4 TB is near from 6.8 TB on.
  for (const [gb, observed, isNoted, isAssumed, tag = ''] of [
    [6500, '', false, true, ' @all'],
    [6900, '', true, true],
    [6900, 'observed: { otherFiles: 0 }\n', false, false],
  ] as const)
    it(`${isAssumed ? 'names' : 'does not name'} the file system’s share at ${gb} GB${tag}`, () => {
      const { notes, assumptions } = update(
        { 'prod.yaml': topology, 'prod.plan.yaml': disks + observed },
        csv(gb),
      );
      assert.deepEqual(
        [`${notes}`.includes('ext4'), `${assumptions}`.includes('ext4')],
        [isNoted, isAssumed],
      );
    });
});
