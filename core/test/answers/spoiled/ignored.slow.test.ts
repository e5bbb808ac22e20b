/** Says for each kind of ignored value which answers lose their ✓, which only name it, and which stay calm. */
import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { check, simulate, survive } from '#core/index';
import { ignoredValues } from '#core/workspace/record/plan-values';
import { openWorkspace } from '#core/workspace/workspace';
import { someOf } from '../../../../tools/mocha/runs';
import { plan, scenario, topologyOf } from './files';
import { filesWith, type Question, questions, scenarioScreen } from './screens';

const usual = stringify(plan, { aliasDuplicateObjects: false });
const { qps: _, events: __, ...withoutQueries } = plan.workload;
const withLinks = (...links: object[]) => stringify({ ...plan, network: { links } });
const [, line] = plan.network.links;

const ofWaits: Question[] = ['size', 'simulate', 'network', 'compare', 'overview'];
const ofLoad: Question[] = ['survive', 'maintenance', 'alerts'];
const ofDisks: Question[] = [
  'size',
  'survive',
  'simulate',
  'compare',
  'maintenance',
  'change',
  'why',
  'alerts',
  'overview',
];

interface Row {
  readonly text: string;
  readonly says: RegExp;
  readonly doubted: readonly Question[];
  readonly named?: readonly Question[];
  /** The code of the finding, and the text that its fix writes. */
  readonly finding: readonly [string, string?];
  /** The questions that a landing asks. The default is `survive`. */
  readonly examples?: readonly Question[];
}

const rows: Record<string, Row> = {
  'a slip in the site of the application': {
    text: usual.replace('zone: east', 'zone: esat'),
    says: /“esat”.*“east”/s,
    doubted: [...ofWaits, ...ofLoad],
    finding: ['plan/unknown-site', 'east'],
    examples: [...ofDisks, 'network'],
  },
  'that slip without queries': {
    text: stringify({ ...plan, workload: { ...withoutQueries, zone: 'esat' } }),
    says: /“esat”.*“east”/s,
    doubted: ofWaits,
    named: ['survive'],
    finding: ['plan/unknown-site', 'east'],
  },
  'an unknown end of a link with a bandwidth': {
    text: withLinks({ ...line, between: ['east', 'wset'] }),
    says: /“wset”.*“west”/s,
    doubted: [...ofWaits, 'change', 'survive', 'maintenance'],
    finding: ['plan/unknown-site', 'west'],
    examples: ['size', 'compare', 'survive'],
  },
  'both ends in one name': {
    text: withLinks({ between: ['east-west'], roundTrip: '150 ms' }),
    says: /`between: \[east, west\]`/,
    doubted: ofWaits,
    finding: ['plan/idle-link', '[east, west]'],
  },
  'a repeated link': {
    text: withLinks({ between: ['west', 'east'], roundTrip: '1 ms' }, { ...line }),
    says: /earlier entry.*\beast\b.*\bwest\b/,
    doubted: [...ofWaits, 'change', 'survive', 'maintenance'],
    finding: ['plan/idle-link', ''],
  },
  'a slip in the level to survive': {
    text: usual.replace('survive: region', 'survive: rgeion'),
    says: /“rgeion”.*\bregion\b/,
    doubted: ['size', 'survive', 'compare', 'alerts', 'overview'],
    finding: ['plan/idle-key', 'region'],
  },
  'a slip in the path of the data disk': {
    text: usual.replace('/data1', '/dtaa1'),
    says: /“\/dtaa1”.*“\/data1”/s,
    doubted: ofDisks.filter((question) => question !== 'maintenance'),
    finding: ['plan/likely-slip', '/data1'],
  },
  'a slip in the name of a table with a policy': {
    text: usual.replace('archive', 'acrhive'),
    says: /“acrhive”.*“archive”/,
    doubted: [],
    named: [...ofDisks, 'network'],
    finding: ['plan/likely-slip', 'archive'],
  },
};

const allQuestions = Object.keys(questions) as Question[];

/** These pairs of a row and a question are tried beside the examples. */
const sampled = someOf(
  Object.keys(rows).flatMap((title) => allQuestions.map((question) => `${title}: ${question}`)),
  27,
);

describe('an ignored value of a plan file', () => {
  for (const [title, { text, says, doubted, named = [], finding, examples = ['survive'] }] of Object.entries(
    rows,
  )) {
    for (const question of allQuestions) {
      if (!examples.includes(question) && !sampled.includes(`${title}: ${question}`)) continue;
      const tag = examples.includes(question) ? '' : ' @all';
      it(`${title} is named only if ${question} would use it${tag}`, () => {
        const seen = questions[question](text);
        // A comparison has no conditions. It has the doubt of its options, which may have another cause.
        const isDoubted =
          question === 'compare'
            ? seen.status === 'unknown' && seen.text.includes('is ignored')
            : seen.files === 'unknown';
        assert.deepEqual(
          [says.test(seen.text), isDoubted],
          [[...doubted, ...named].includes(question), doubted.includes(question)],
          seen.text,
        );
      });
    }

    it(`${title} gets its fix`, () => {
      const answer = check(filesWith(text));
      const warnings = (answer.ok ? answer.result.files : [])
        .flatMap(({ findings }) => findings)
        .filter(({ severity }) => severity === 'warning' || severity === 'error');
      assert.deepEqual(
        warnings.map(({ code, fixes }) => [code, fixes[0]?.edits[0]?.newText]),
        [finding],
      );
    });
  }

  for (const question of ofWaits)
    it(`is explained once and corrected once in ${question}`, () => {
      const { text } = questions[question](withLinks({ ...line, between: ['east', 'wset'] }));
      assert.equal(text.match(/site “wset”/g)?.length, 1, text);
      assert.match(text, /“wset” to “west”/);
      assert.equal(text.match(/“west”/g)?.length, 1, text);
    });

  it('is the cause of the round trip that `network` assumes', () => {
    const { text } = questions.network(withLinks({ between: ['east', 'wset'], roundTrip: '30 ms' }));
    assert.match(text, /\b30 ms\b.* its entry/);
  });

  it('keeps a link to the site that a scale-out adds', () => {
    const text =
      'tikv_servers: [{ host: 10.7.4.11, config: { server.labels: { region: south, host: s1 } } }]';
    const files = filesWith(withLinks({ ...line, between: ['east', 'south'] }));
    const doubtsOf = (all: typeof files) => {
      const workspace = openWorkspace(all, {});
      return workspace.clusters.flatMap((cluster) =>
        ignoredValues(cluster, workspace).map(({ name }) => name),
      );
    };
    assert.deepEqual(
      [doubtsOf(files), doubtsOf([...files, { path: 'scale-out.yaml', text }])],
      [['south'], []],
    );
  });

  it('reads the ends of a link in the form of --down', () => {
    const paths = withLinks({ ...line, between: ['region=east', 'Region=West'] });
    assert.equal(questions.network(paths).text, questions.network(withLinks({ ...line })).text);
  });

  const safetyOf = (text: string, require: string, topology?: string) => {
    const answer = survive(filesWith(text, topology), { require });
    return answer.ok ? answer.result.safety?.answer : answer.problem;
  };

  it('passes --require if the loss is safe from every site of the application', () =>
    assert.equal(safetyOf(usual.replace('zone: east', 'zone: esat'), 'region'), 'safe'));

  it('does not pass --require if one TiDB cannot carry the application', () => {
    // At 0.5 ms a query, 40,000 QPS take 20 cores: more than one TiDB has, and less than two have.
    const loaded = (zone?: string) =>
      stringify({
        ...plan,
        network: undefined,
        workload: { ...withoutQueries, qps: 40_000, zone },
        observed: { ...plan.observed, qps: 40_000, tidbCpu: '42 %', tikvCpu: '5 %' },
      });
    assert.deepEqual(
      [undefined, 'east', 'esat'].map((zone) => safetyOf(loaded(zone), 'host')),
      ['safe', 'unsafe', 'unknown'],
    );
  });

  it('passes --require link only if no link is ignored', () => {
    const topology = topologyOf().replace(
      'server_configs:\n',
      'server_configs:\n  tidb: { enable-forwarding: true }\n  tikv: { pd.enable-forwarding: true }\n',
    );
    assert.deepEqual(
      ['west', 'wset'].map((end) => safetyOf(withLinks({ between: ['east', end] }), 'link', topology)),
      ['safe', 'unknown'],
    );
  });
});

describe('an ignored value of a scenario', () => {
  const [fail, heal] = scenario.events;
  const apply = { at: '1 min', do: 'apply', topology: 'next.yaml' };
  const downTime = { 'schedule.max-store-down-time': '2h' };
  const rows: [string, object, RegExp | undefined, string?][] = [
    ['an event after the end', { events: [fail, { ...heal, at: '2 h' }] }, /after `until`/],
    ['a way of failing beside heal', { events: [fail, { ...heal, how: 'hang' }] }, /`how`.*`heal`/],
    [
      'two ways of failing',
      { events: [{ ...fail, how: { pause: {}, slowDisk: {} } }, heal] },
      /`slowDisk`.*`pause`/,
    ],
    [
      'a store beside a setting',
      { events: [{ at: '0 s', do: 'set', config: { 'store-limit': 5 }, store: '10.7.1.11:20160' }] },
      /`store`.*`do: set`/,
    ],
    [
      'a percentile of the downtime',
      { expect: [{ downtime: '< 1 h', percentile: 50 }] },
      /`percentile`.*`downtime`/,
    ],
    ['a time of a total', { expect: [{ downtime: '< 1 h', at: 'end' }] }, /`at`.*`downtime`/],
    [
      'apply with a schedule',
      { events: [apply] },
      /changes schedule.max-store-down-time/,
      topologyOf({ pd: downTime }),
    ],
    [
      'no setting that an event makes',
      { events: [apply, { at: '1 min', do: 'set', config: downTime }] },
      undefined,
      topologyOf({ pd: downTime }),
    ],
    [
      'apply with other labels',
      { events: [apply] },
      /labels of 10.7.1.11:20160/,
      topologyOf().replace('east-kv11', 'kv'),
    ],
    [
      'scaleOut with another max-replicas',
      { events: [{ ...apply, do: 'scaleOut' }] },
      /changes replication.max-replicas/,
      topologyOf({ pd: { 'replication.max-replicas': 5 } }).replace(
        '10.7.1.2\n',
        '10.7.1.2\n  - host: 10.7.1.4\n',
      ),
    ],
  ];
  for (const [title, fields, says, next] of rows)
    it(`names ${title}`, () => {
      const { text, files } = scenarioScreen(
        stringify({ ...scenario, events: [fail, heal], ...fields }),
        next,
      );
      assert.equal(files, says && 'unknown', text);
      if (says) assert.match(text, says);
    });

  it('simulates the max-replicas of apply', () => {
    const copied = (replicas: number) => {
      const next = {
        path: 'next.yaml',
        text: topologyOf({ pd: { 'replication.max-replicas': replicas } }),
        companion: true,
      } as const;
      const own = {
        path: 'a.scenario.yaml',
        text: stringify({ topology: 'topology.yaml', events: [apply] }),
      };
      const answer = simulate([...filesWith(usual), next, own], { scenario: own.path });
      assert.ok(answer.ok);
      return answer.result.stores.reduce((sum, { after }) => sum + after.peers, 0);
    };
    assert.ok(copied(5) > 1.4 * copied(3));
  });
});
