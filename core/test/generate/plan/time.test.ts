import { strict as assert } from 'node:assert';
import { basisChips } from '#core/generate/plan/basis';
import { answerForm } from '#core/generate/plan/form';
import { openWorkspace } from '#core/workspace/workspace';

type Answers = Record<string, string>;

const [path, today] = ['topology.plan.yaml', '2027-01-02'];
const topology = {
  path: 'topology.yaml',
  text: `tikv_servers: [${[1, 2, 3, 4, 5, 6].map((host) => `{ host: h${host} }`)}]\ntidb_servers: [{ host: db }]\n`,
};
const disks = 'hardware: { tikv: { disk: 2 TB } }\n';
const [data, growth] = ['workload.data', 'workload.growth'];

function opened(text: string) {
  const workspace = openWorkspace([topology, { path, text }]);
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  return { workspace, cluster, plan: workspace.plans.get(cluster) };
}

function filled(text: string, answers: Answers, ...keys: string[]) {
  const { cluster, workspace } = opened(text);
  const form = answerForm(cluster, workspace, { plan: { path, text }, answers, keys, today, language: 'en' });
  const problems = form.fields.flatMap(({ id, problem }) => (problem ? `${id}: ${problem}` : [])).join('\n');
  return { ...form, problems, field: (id: string) => form.fields.find((one) => one.id === id) };
}

describe('the amount of data, its growth and its day in the form', () => {
  const old = 'asOf: 2026-01-02\n';
  const now = `asOf: ${today}\n`;
  const share = 'observed: { storeUsed: 55 % }\n';
  const written: [name: string, before: string, answers: Answers, after: string][] = [
    ['a share', '', { [data]: '５５％' }, `observed:\n  storeUsed: 55 %\n${now}`],
    ...['55 % full', 'disks 55 % full', '磁盘已用 55%'].map((typed): (typeof written)[number] => [
      `a share in the words of its chip, “${typed}”`,
      '',
      { [data]: typed },
      `observed:\n  storeUsed: 55 %\n${now}`,
    ]),
    [
      'a share in place of an amount',
      `${old}workload:\n  data: 1 TB\n`,
      { [data]: '55%' },
      `${now}observed:\n  storeUsed: 55 %\n`,
    ],
    [
      'an amount in place of a share',
      `${old}observed:\n  storeUsed: 55 %\n`,
      { [data]: '7T' },
      `${now}workload:\n  sizeOnDisk: 7 TB\n`,
    ],
    [
      'an amount in place of a store’s used space',
      `${old}workload: { sizeOnDisk: 6 TB }\nobserved:\n  storeUsed: 1 TB\n`,
      { [data]: '7T' },
      `${now}workload: { sizeOnDisk: 7 TB }\n`,
    ],
    [
      'a share of the stores that were added since',
      'observed: { storeUsed: 55 %, nodes: { tikv: 3, tidb: 1 } }\n',
      { [data]: '40 %' },
      `observed: { storeUsed: 40 %, nodes: { tidb: 1 } }\n${now}`,
    ],
    // The topology has six stores, so half of their disks are 6 TB.
    ['a share of known disks', disks, { [data]: '50 %' }, `${disks}workload:\n  sizeOnDisk: 6 TB\n${now}`],
    ['a cleared share', 'observed:\n  storeUsed: 55 %\n  qps: 5\n', { [data]: '' }, 'observed:\n  qps: 5\n'],
    ['the same share', old + share, { [data]: '55%' }, old + share],
    [
      'the same amount',
      `${old}workload: { sizeOnDisk: 6 TB }`,
      { [data]: '6T' },
      `${old}workload: { sizeOnDisk: 6 TB }`,
    ],
    [
      'another kind of the same amount',
      `${old}workload: { data: 6 TB }`,
      { dataKind: 'sizeOnDisk' },
      `${old}workload: { sizeOnDisk: 6 TB }`,
    ],
    ['only the QPS', `${old}workload: { qps: 5k }`, { 'workload.qps': '6k' }, `${old}workload: { qps: 6k }`],
    [
      'the size of a cluster that does not run',
      'workload: { innodbSize: 1 TB }',
      { [data]: '2T' },
      'workload: { innodbSize: 2 TB }',
    ],
    [
      'any size in a dated plan',
      `${old}workload: { innodbSize: 1 TB }`,
      { [data]: '2T' },
      `${now}workload: { innodbSize: 2 TB }`,
    ],
    [
      'a new amount, and the QPS a year later',
      `${old}workload: { sizeOnDisk: 1 TB, qps: 1000, qpsGrowth: 50 %/year }`,
      { [data]: '2T' },
      `${now}workload: { sizeOnDisk: 2 TB, qps: 1500, qpsGrowth: 50 %/year }`,
    ],
    [
      'a new amount and a new QPS',
      `${old}workload: { sizeOnDisk: 1 TB, qps: 1000, qpsGrowth: 50 %/year }`,
      { [data]: '2T', 'workload.qps': '1200' },
      `${now}workload: { sizeOnDisk: 2 TB, qps: 1200, qpsGrowth: 50 %/year }`,
    ],
    [
      'bytes a day beside a share',
      share,
      { [growth]: '10G/day' },
      `${share}workload:\n  growthOnDisk: 10 GB/day\n`,
    ],
    [
      'bytes a day on disk in place of a rate',
      'workload: { growth: 9 %/year, sizeOnDisk: 6 TB }',
      { [growth]: '10 GB/day' },
      'workload: { growthOnDisk: 10 GB/day, sizeOnDisk: 6 TB }',
    ],
    [
      'a rate in place of bytes on disk',
      'workload: { growthOnDisk: 1 GB/day, data: 6 TB }',
      { [growth]: '40' },
      'workload: { growth: 40 %/year, data: 6 TB }',
    ],
    [
      'bytes on disk beside another measure',
      'workload: { growthOnDisk: 1 GB/day, data: 6 TB }',
      { [growth]: '2 GB/day' },
      'workload: { growthOnDisk: 2 GB/day, data: 6 TB }',
    ],
    [
      'a cleared growth',
      'workload: { data: 6 TB, growthOnDisk: 1 GB/day }',
      { [growth]: '' },
      'workload: { data: 6 TB }',
    ],
    [
      'a measurement, which leaves the growth',
      'workload: { data: 1 TB, growth: 3 GB/day }\n',
      { [data]: '2 TB', dataKind: 'sizeOnDisk' },
      `workload: { sizeOnDisk: 2 TB, growth: 3 GB/day }\n${now}`,
    ],
    [
      'the period and the lead time',
      '',
      { 'objectives.horizon': '2 years', 'objectives.leadTime': '6 weeks' },
      'objectives:\n  horizon: 2 years\n  leadTime: 6 weeks\n',
    ],
    [
      'a period and a lead time in Chinese',
      '',
      { 'objectives.horizon': '2 年', 'objectives.leadTime': '6 周' },
      'objectives:\n  horizon: 2 year\n  leadTime: 6 week\n',
    ],
  ];
  for (const [name, before, answers, after] of written)
    it(`writes ${name}`, () => {
      const { text, problems } = filled(before, answers);
      assert.deepEqual([text, problems], [after, '']);
    });

  for (const typed of ['155 %', '-5 %', '%', '7'])
    it(`refuses ${typed}, and keeps the day`, () => {
      const { text, problems } = filled(old + share, { [data]: typed });
      assert.deepEqual([text, problems.startsWith(data)], [old + share, true]);
    });

  it('shows a share with its bytes, once the disks are known', () => {
    const words = (answers: Answers) => filled(share, answers).field(data)?.after;
    assert.equal(words({}), 'of the disks, as Grafana shows it');
    assert.equal(words({ 'hardware.tikv.disk': '2T' }), 'of the disks, as Grafana shows it: 6.6 TB in all');
  });

  it('shows the growth on disk, and no figure or period in an empty field', () => {
    assert.equal(filled('workload: { growthOnDisk: 10 GB/day }', {}).field(growth)?.suggested, '10 GB/day');
    const { example, after } = filled('', {}).field(growth) ?? {};
    assert.deepEqual([example, after], [undefined, undefined]);
  });
});

describe('the form for sizing', () => {
  it('shows the data, the QPS, their growth and the hardware, and folds the rest', () => {
    assert.deepEqual(
      filled('', {}).fields.flatMap(({ title, isRare }) => (isRare ? [] : title)),
      ['Data', 'Kind of size', 'Peak QPS', 'Data growth', 'QPS growth', 'TiKV', 'with a disk of', 'TiDB'],
    );
  });

  it('does not take a free share for a full one', () => {
    assert.match(filled('', { [data]: '55 % free' }).problems, /^workload.data: /);
  });
});

describe('the form of an event', () => {
  const event = (answers: Answers) =>
    Object.fromEntries(Object.entries(answers).map(([part, text]) => [`event.${part}`, text]));
  const head = 'asOf: 2027-01-01\nworkload:\n  events:\n';
  const sale = '    # Ask the shop.\n    - name: Sale # yearly\n      from: 11 Nov 2027\n      qps: 3x\n';
  const load = '    - { name: Load, from: 2027-10-01, data: 2 TB }\n';
  const flow = (...days: number[]) =>
    `asOf: 2027-01-01\nworkload: { events: [${days.map((day) => `{ from: 2027-03-0${day}, qps: 2x }`).join(', ')}] }\n`;
  const written: [before: string, index: number | '', answers: Answers, after: string][] = [
    [
      '',
      '',
      { from: '2027年3月1日', qps: '3x' },
      `asOf: ${today}\nworkload:\n  events:\n    - from: 2027-03-01\n      qps: 3x\n`,
    ],
    [
      head + sale,
      '',
      { name: 'a: #1 <b>', from: '1 March 2027', until: '2027/3/2', data: '-500G' },
      `${head}${sale}    - name: "a: #1 <b>"\n      from: 2027-03-01\n      until: 2027-03-02\n      sizeOnDisk: "-500 GB"\n`,
    ],
    [head + load, 0, { disk: '2T' }, `${head}${load}hardware:\n  tikv:\n    disk: 2 TB\n`],
    [head + sale, 0, { disk: '2T' }, head + sale],
    [flow(1), '', { from: '2027-03-02', qps: '2x' }, flow(1, 2)],
    [head + sale + load, 0, {}, head + sale + load],
    [head + sale + load, 0, { qps: '+20k' }, head + sale.replace('3x', '20k') + load],
    [head + sale + load, 1, { kind: 'innodbSize' }, head + sale + load.replace('data', 'innodbSize')],
    [head + sale + load, 1, { data: '', qps: '2x' }, head + sale + load.replace('data: 2 TB', 'qps: 2x')],
    [head + sale + load, 0, { remove: 'on' }, `${head}    # Ask the shop.\n${load}`],
    [head + sale + load, 1, { remove: 'on', from: 'x' }, head + sale],
    [`${head}${load}  qps: 5\n`, 0, { remove: 'on' }, 'asOf: 2027-01-01\nworkload:\n  qps: 5\n'],
    [flow(1, 2, 3), 1, { remove: 'on' }, flow(1, 3)],
    [flow(1, 2, 3), 2, { remove: 'on' }, flow(1, 2)],
  ];
  for (const [before, index, answers, after] of written)
    it(`writes ${JSON.stringify(answers)} into events[${index}]`, () => {
      const { text, problems } = filled(before, event(answers), `workload.events[${index}]`);
      assert.deepEqual([text, problems], [after, '']);
    });

  const refused: [answers: Answers, problem: RegExp][] = [
    [{ from: '' }, /^event.from: Enter the first day/],
    [{ from: '01/03/2027' }, /^event.from: .*1 March 2027 or 3 January 2027/],
    [{ from: '2027-02-30' }, /^event.from: .*not a day/],
    [{ from: '2026-12-31' }, /^event.from: .*1 January 2027/],
    [{ until: '2027-02-28' }, /^event.until: .*before it begins/],
    [{ qps: '' }, /^event.data: Enter the data or the QPS/],
    [{ qps: 'many' }, /^event.qps: /],
    [{ data: '500' }, /^event.data: .*no unit/],
    [{ data: '2 TB', disk: 'big' }, /^event.disk: /],
  ];
  for (const [answers, problem] of refused)
    it(`refuses ${JSON.stringify(answers)} at its field, and writes nothing`, () => {
      const form = filled(
        head + sale,
        event({ from: '2027-03-01', qps: '2x', ...answers }),
        'workload.events[]',
      );
      assert.match(form.problems, problem);
      assert.deepEqual([form.text, form.problems.includes('\n')], [head + sale, false]);
    });

  const asked: [name: string, plan: string, answers: Answers, asksForDisk: boolean][] = [
    ['bytes', '', { data: '2 TB' }, true],
    ['a delete', '', { data: '-1 TB' }, true],
    ['QPS alone', '', { qps: '3x' }, false],
    ['bytes on known disks', disks, { data: '2 TB' }, false],
  ];
  for (const [name, plan, answers, asksForDisk] of asked)
    it(`${asksForDisk ? 'asks' : 'does not ask'} for the size of a disk beside ${name}`, () => {
      const { field } = filled(plan, event(answers), 'workload.events[]');
      assert.equal(field('event.disk') !== undefined, asksForDisk);
    });

  for (const name of ['null', '2027', '双十一', '"a" \\ b', '*x', 'a\nb: 1', '[a](b), {c}'])
    it(`keeps the name ${JSON.stringify(name)} as text`, () => {
      for (const before of [head + sale, flow(1)]) {
        const { text } = filled(before, event({ name, from: '2027-03-01', qps: '2x' }), 'workload.events[]');
        assert.equal(opened(text).plan?.workload.events?.[1]?.name, name);
      }
    });
});

describe('the values on which a purchase plan is based', () => {
  const rows: [plan: string, labels: string][] = [
    ['', 'data not given | no growth | QPS not given | delivery at once'],
    [
      'observed: { storeUsed: 55 % }\nworkload: { growth: 40 %/year }',
      'disks 55 % full | grows 40 % a year | QPS not given | delivery at once',
    ],
    [
      `${disks}asOf: ${today}\nobserved: { storeUsed: 55 % }\nworkload: { qps: 20000, growthOnDisk: { low: 8 GB/day, mid: 10 GB/day, high: 13 GB/day } }\nobjectives: { leadTime: 6 weeks }`,
      '6.6 TB on disk, 2 January | grows 8 to 13 GB a day | 20k QPS, not growing | delivery in 6 weeks',
    ],
    [
      'workload: { innodbSize: 3 TB, growthOnDisk: 5 GB/day, qps: 500, qpsGrowth: 20 %/year }\nobjectives: { leadTime: 10 days }',
      '3 TB in MySQL | grows 5 GB on disk a day | 500 QPS, 20 % more a year | delivery in 10 days',
    ],
  ];
  for (const [plan, labels] of rows)
    it(`are ${labels}`, () => {
      assert.equal(
        basisChips(opened(plan), 'en')
          .map(({ label }) => label)
          .join(' | '),
        labels,
      );
    });

  it('name the upcoming events by day, each with its place in the file', () => {
    const events = [
      '{ name: Sale, from: 2027-11-11, until: 2027-11-11, qps: 3x }',
      '{ name: Past, from: 2026-05-01, qps: 2x }',
      '{ name: The archive of all old orders, from: 2027-10-01, sizeOnDisk: 2 TB }',
    ];
    const chips = basisChips(opened(`asOf: ${today}\nworkload: { events: [${events}] }`), 'en');
    assert.deepEqual(
      chips.slice(3, -1).map(({ key, label }) => [key, label]),
      [
        ['workload.events[2]', 'The archive of all old …, 1 October: +2 TB on disk'],
        ['workload.events[0]', 'Sale, 11 November: 3× QPS'],
      ],
    );
  });
});
