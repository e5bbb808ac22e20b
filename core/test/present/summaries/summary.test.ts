import { strict as assert } from 'node:assert';
import { type InputFile, type Outcome, simulate, size, survive } from '#core/index';
import { composeScreen } from '#core/present/screen';
import { sizeSummary } from '#core/present/summaries/size';
import { surviveSummary } from '#core/present/summaries/survive';
import { type Summary, toValue } from '#core/present/summary';
import { screenOf } from '../../answers/simulate/screen';
import { exampleTopology, twoPerMachine, withLabels } from '../../examples/topology';

const language = 'en';

interface Setup {
  /** Stores in each of three zones. */
  readonly stores?: number;
  /** PD and TiDB have machines of their own, without labels. */
  readonly isApart?: boolean;
  readonly isolation?: string;
  readonly plan?: string;
}

function filesOf({ stores = 2, isApart = false, isolation = '', plan }: Setup): InputFile[] {
  const zones = [1, 2, 3];
  const servers = zones.map((zone) => `{ host: 10.0.${zone}.${isApart ? 99 : 1} }`);
  const tikv = zones.flatMap((zone) =>
    Array.from(
      { length: stores },
      (_, at) =>
        `  - { host: 10.0.${zone}.${at + 1}, config: { server.labels: { zone: z${zone}, host: h${zone}${at} } } }`,
    ),
  );
  const text = [
    `server_configs: { pd: { replication.location-labels: [zone, host], replication.isolation-level: '${isolation}' } }`,
    `pd_servers: [${servers}]`,
    `tidb_servers: [${servers}]`,
    'tikv_servers:',
    ...tikv,
  ].join('\n');
  const own = plan === undefined ? [] : [{ path: 'shop.plan.yaml', text: `version: v8.5.0\n${plan}` }];
  return [{ path: 'shop.yaml', text }, ...own];
}

function resultOf<Result>(answer: Outcome<Result>): Result {
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

const rowsOf = ({ table }: Summary) =>
  table?.rows.map((row) => row.map((cell) => toValue(cell).text).join(' | '));

describe('the summary of survive', () => {
  const cases: readonly (readonly [name: string, Setup, rows: string[], next: string | undefined])[] = [
    [
      'three zones',
      { isolation: 'zone' },
      [
        'one host | ✓ stays up | ✓ automatic | ',
        'one zone | ✓ stays up | – waits until the zone is back | ',
        'two hosts | ✕ outage: PD loses its majority | ✕ impossible | h10 (z1) + h20 (z2)',
        'two TiKV hosts | ✕ 25 % of data down | ✕ impossible | h10 (z1) + h21 (z2)',
      ],
      undefined,
    ],
    [
      'servers without a zone',
      { isApart: true, isolation: 'zone' },
      [
        'one host | ✓ stays up | ✓ automatic | ',
        'one zone | ? probably stays up | – waits until the zone is back | ',
        'two hosts | ✕ outage: PD loses its majority | ✕ impossible | 10.0.1.99 + 10.0.2.99',
        'two TiKV hosts | ✕ 25 % of data down | ✕ impossible | ',
      ],
      'Add the zone of 3 PD and 3 TiDB to the plan file, as labels under `hosts`.',
    ],
  ];
  for (const [name, setup, rows, next] of cases) {
    it(name, () => {
      const summary = surviveSummary(resultOf(survive(filesOf(setup))), { language });
      const step = composeScreen(summary, language, 'first').todo.at(-1);
      assert.deepEqual([rowsOf(summary), step?.step?.commands[0] ?? step?.text], [rows, next]);
    });
  }

  it('names the same cluster in its commands, and gives check no --cluster', () => {
    const passed = resultOf(survive(filesOf({})));
    const result = { ...passed, outcome: { ...passed.outcome, status: 'warning' as const } };
    const input = ['my files', '--cluster', 'shop'];
    const command = (more: object) =>
      composeScreen(surviveSummary({ ...result, ...more }, { language, input }), language, 'first').todo[0]
        ?.step?.commands;
    assert.deepEqual(command({}), ["regionwise simulate 'my files' --cluster shop --fail zone=z1"]);
    assert.deepEqual(command({ errors: 2 }), ["regionwise check 'my files'"]);
  });
});

describe('the first screen of survive', () => {
  const result = resultOf(survive(filesOf({})));
  const screenFor = (extent: 'first' | 'all', decided: Partial<typeof result.outcome> = {}) =>
    composeScreen(
      surviveSummary({ ...result, outcome: { ...result.outcome, statements: [], ...decided } }, { language }),
      language,
      extent,
    );

  it('has an unchecked load as a row, and --all has it as an assumption', () => {
    const partOfLoad = (extent: 'first' | 'all') => {
      const screen = screenFor(extent, result.outcome);
      return (['figures', 'assumed'] as const).filter((part) =>
        screen[part].some(({ topic }) => topic === 'load:assumed'),
      );
    };
    assert.deepEqual([partOfLoad('first'), partOfLoad('all')], [['figures'], ['assumed']]);
  });

  it('explains a headline that a shared condition gives', () => {
    const ofFiles = screenFor('first', { status: 'warning', decidedBy: 'files' });
    const ofReplicas = screenFor('first', { status: 'warning', decidedBy: 'replicas' });
    assert.deepEqual(
      [ofFiles.reason, ofReplicas.reason, ofReplicas.todo].map((lines) => lines.map(({ id }) => id)),
      [['error-doubt'], ['short'], ['mend-short']],
    );
  });
});

describe('the headline of survive', () => {
  it('gives a share that is also in the table, if a machine has several stores', () => {
    const tikv = twoPerMachine((machine, port) => [`data_dir: /d${port}`, withLabels(`host: h${machine}`)]);
    const files = [{ path: 'shop.yaml', text: exampleTopology({ levels: 'host', tikv }) }];
    const result = resultOf(survive(files, { down: ['store=10.0.1.1:20160'] }));
    const rows = rowsOf(surviveSummary(result, { language: 'en' })) ?? [];
    assert.match(result.outcome.headline, /store can take 25 % of the data offline/);
    assert.match(
      rows.join('\n'),
      /^one store \| ✕ 25 % of data down.*\none (?:host|machine) \| ✕ 50 % of data down/,
    );
  });
});

describe('the summary of simulate', () => {
  const cases: readonly (readonly [Setup, fail: string, downtime: RegExp, lost: string, repair: RegExp])[] = [
    [{}, 'host=h11', /^about \d+ s, and at most \d+ s$/, 'none', /^done after/],
    [
      { isolation: 'zone' },
      'zone=z3',
      /^about \d+ s, and at most \d+ s$/,
      'none',
      /^waits until zone z3 is back/,
    ],
    [
      {},
      'host=h11,host=h21',
      /^until you act$/,
      'possibly the last writes',
      /^impossible for the offline data$/,
    ],
    [
      { stores: 1, isApart: true },
      'host=h10,host=h20,host=h30',
      /^until you act$/,
      '100 % of the Regions',
      /^impossible$/,
    ],
  ];
  for (const [setup, fail, downtime, lost, repair] of cases) {
    it(`${fail} of ${JSON.stringify(setup)}`, () => {
      const files = filesOf({ ...setup, plan: 'workload: { data: 10 GB }' });
      const { figures } = screenOf(resultOf(simulate(files, { fail })), 'all');
      assert.deepEqual(
        figures.map(({ topic }) => topic),
        ['downtime', 'lost-data', 'repair', 'load'],
      );
      assert.match(figures[0]?.text ?? '', downtime);
      assert.equal(figures[1]?.text, lost);
      assert.match(figures[2]?.text ?? '', repair);
    });
  }
});

describe('a missed goal for the recovery', () => {
  it('has the same time in the headline and in the figure', () => {
    const files = filesOf({ plan: 'workload: { data: 10 GB }\nobjectives: { rto: 5 s }' });
    const { outcome, figures } = screenOf(resultOf(simulate(files, { fail: 'zone=z3' })));
    const longest = figures[0]?.text.replace(/.* at most /, '');
    assert.equal(outcome.headline, `Recovery takes up to ${longest}, which misses your goal of 5 s`);
  });
});

describe('the summary of size', () => {
  // Three TiKV are enough. A month has 730 hours.
  const cases: readonly (readonly [name: string, isApart: boolean, prices: string, costs: string[]])[] = [
    [
      'TiDB pays for the machines that it shares with PD',
      true,
      '{ tikv: 2 USD/h, tidb: 1 USD/h, pd: 0.5 USD/h }',
      ['4,380', '2,190', '0', '6,570'],
    ],
    [
      'TiKV pays where all three share a machine @all',
      false,
      '{ tikv: 2 USD/h, node: 1 USD/h }',
      ['4,380', '0', '0', '4,380'],
    ],
  ];
  for (const [name, isApart, prices, costs] of cases) {
    it(name, () => {
      const plan = `workload: { data: 10 GB, qps: 100 }\nprices: ${prices}`;
      const { table } = sizeSummary(resultOf(size(filesOf({ stores: 1, isApart, plan }))), { language });
      assert.deepEqual(
        table?.rows.map((row) => row.at(-1)),
        costs,
      );
    });
  }
});
