import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import { analyse } from '#core/check/analyse';
import { outcomesOf } from '#core/editor/outcomes/outcomes';
import { check, type Outcome, simulate, survive, why } from '#core/index';
import { stated } from '../../stated';

const options = { language: 'en' } as const;
const [minute, hour] = [60_000, 3_600_000];

const tiflash = (mode: string, host: string, cache = 0) =>
  `  - { host: ${host}, config: { flash.disaggregated_mode: tiflash_${mode}${cache ? `, storage.remote.cache.capacity: ${cache}` : ''} } }`;

interface Shape {
  readonly writeNodes?: number;
  readonly cache?: number;
  readonly replicas?: number;
  readonly ingest?: string;
  readonly hotData?: string;
  readonly machine?: string;
}

/** 1 TB in one table, two Write Nodes and four Compute Nodes. An empty text leaves its key out of the plan. */
function filesOf(shape: Shape = {}, events: readonly string[] = []) {
  const { writeNodes = 2, cache = 8e11, replicas = 2, ingest = '10 MB/s', hotData = '100 %' } = shape;
  const { machine = 'cpu: 32, disk: 1000 GB' } = shape;
  const topology = `server_configs:
  tiflash: { storage.s3.endpoint: "http://s3.example.com", storage.s3.bucket: b, storage.s3.root: /r }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [{ host: 10.0.0.4 }, { host: 10.0.0.5 }]
tikv_servers: [{ host: 10.0.0.6 }, { host: 10.0.0.7 }, { host: 10.0.0.8 }]
tiflash_servers:
${Array.from({ length: writeNodes }, (_, at) => tiflash('write', `10.0.1.${at + 1}`)).join('\n')}
${[1, 2, 3, 4].map((at) => tiflash('compute', `10.0.2.${at}`, cache)).join('\n')}
`;
  const plan = `version: v8.5.1
workload:
  tables: [{ name: t, rows: 4e9, row: 250 B, tiflash: ${replicas} }]
  ${hotData && `hotData: ${hotData}`}
${ingest && `observed: { ingest: ${ingest} }`}
hardware: { tikv: { cpu: 16, memory: 64 GiB, disk: 2 TB }, tiflash: { ${machine} } }
`;
  const scenario = `topology: topology.yaml\nevents:\n${events.map((event) => `  - { ${event} }\n`).join('')}`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
    ...(events.length === 0
      ? []
      : [
          { path: 'more.yaml', text: `tiflash_servers:\n${tiflash('compute', '10.0.2.5', cache)}\n` },
          { path: 'a.scenario.yaml', text: scenario },
        ]),
  ];
}

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result;
}

function played(events: readonly string[], shape: Shape = {}) {
  const result = resultOf(simulate(filesOf(shape, events), { ...options, scenario: 'a.scenario.yaml' }));
  assert.ok(result.tiflash !== undefined);
  const { status } = result.outcome.conditions.find(({ what }) => what === 'tiflash') ?? {};
  return { ...result.tiflash, status, result };
}

/** The middle of a range in whole units. */
const mid = (range: { readonly mid: number } | null, unit: number) => range && Math.round(range.mid / unit);

const away = (from: string, to: string) => [`at: ${from}, fail: s3`, `at: ${to}, heal: s3`];

describe('the loss of S3', () => {
  // With 32 cores a node applies 64 MB/s. So it catches up with 10 MB/s in 10/54 of the outage.
  for (const [title, events, shape, backlogGb, fullHours, backMinutes] of [
    ['for 2 h', away('0 s', '2 h'), {}, 72, null, 142],
    ['with one replica', away('0 s', '2 h'), { replicas: 1 }, 36, null, 130],
    ['with four Write Nodes', away('0 s', '2 h'), { writeNodes: 4 }, 36, null, 130],
    ['with more replicas than Write Nodes', away('0 s', '2 h'), { writeNodes: 1 }, 72, null, 142],
    ['for longer than the disk lasts', away('0 s', '54 h'), {}, 978, 27, 3840],
    ['for good', ['at: 0 s, fail: s3'], {}, 978, 27, null],
    ['twice, far apart', [...away('0 s', '2 h'), ...away('5 h', '6 h')], {}, 72, null, 371],
    [
      'again before it has caught up',
      [...away('0 s', '2 h'), ...away('130 min', '250 min')],
      {},
      112,
      null,
      284,
    ],
    ['on nodes that cannot keep up', away('0 s', '2 h'), { machine: 'cpu: 4, disk: 1 TB' }, 72, null, null],
    ['without writes in the plan', away('0 s', '2 h'), { ingest: '' }, null, null, 120],
    ['for good, on unknown disks', ['at: 0 s, fail: s3'], { machine: 'cpu: 32' }, null, null, null],
  ] as const) {
    it(`${title}: ${backlogGb} GB gather, full after ${fullHours} h, back after ${backMinutes} min`, () => {
      const { backlogBytes, fullMs, backMs, status, result } = played(events, shape);
      assert.deepEqual(
        [mid(backlogBytes, 1e9), mid(fullMs, hour), mid(backMs, minute)],
        [backlogGb, fullHours, backMinutes],
      );
      assert.deepEqual(
        [status, result.verdict.ok, result.lost, result.client.longestMs],
        // Nodes that cannot keep up are overloaded without the outage too.
        ['warning', !title.includes('cannot keep up'), 0, 0],
      );
    });
  }

  for (const fail of ['s3', 'S3', 's3,tidb=10.0.0.4:4000']) {
    it(`gets the same verdict and the same time from simulate and why: ${fail}`, () => {
      const simulated = resultOf(simulate(filesOf(), { ...options, fail }));
      const explained = resultOf(why(filesOf(), { ...options, fail }));
      const conditions = [simulated, explained].map(({ outcome }) => {
        const { status, reason = '' } = outcome.conditions.find(({ what }) => what === 'tiflash') ?? {};
        return [status, /S3.*TiFlash queries fail/.test(reason)];
      });
      assert.deepEqual(conditions, [
        ['warning', true],
        ['warning', true],
      ]);
      const notes = [stated(simulated, 'tiflash').split('\n')[0] ?? '', stated(simulated, 's3-fills')];
      assert.ok(notes.every(Boolean));
      for (const note of notes) assert.ok(explained.verdict.sentence.includes(note), note);
    });
  }

  it('is marked on the lines of the TiFlash nodes', () => {
    const [cluster] = analyse(filesOf(), options).clusters;
    const { result } = played(['at: 0 s, fail: s3']);
    const marks = outcomesOf(result, cluster?.instances ?? [], 'en').filter(({ text }) => text !== '');
    assert.deepEqual(
      marks.map(({ text }) => text),
      Array(6).fill('▲ loses S3'),
    );
  });

  it('ends by itself while a node stays down', () => {
    const { result, backMs } = played(['at: 0 s, fail: "s3,tidb=10.0.0.4:4000"', 'at: 1 h, heal: s3']);
    assert.deepEqual([result.healsMs, backMs?.low], [undefined, hour]);
  });

  for (const [events, says] of [
    [['at: 0 s, heal: s3'], /s3 is not down/],
    [['at: 0 s, fail: s3', 'at: 1 h, fail: s3'], /s3 is still down/],
    [['at: 0 s, fail: s3, how: slowDisk'], /only fail as a whole/],
    [['at: 0 s, fail: machine=10.0.1.1, how: { partition: { to: s3 } }'], /only fail as a whole/],
    [['at: 0 s, do: restart, store: s3'], /S3 is not a node/],
  ] as const) {
    it(`is a mistake in a scenario: ${events.join('; ')}`, () => {
      assert.match(JSON.stringify(check(filesOf({}, events), options)), says);
    });
  }

  it('is refused without a bucket, unless a host has that name', () => {
    const files = (host: string) => [
      {
        path: 'topology.yaml',
        text: `pd_servers: [{ host: 10.0.0.1 }]\ntikv_servers: [{ host: 10.0.0.2, config: { server.labels: { host: ${host} } } }]\n`,
      },
    ];
    assert.match(JSON.stringify(simulate(files('h1'), { ...options, fail: 's3' })), /no S3 to lose/);
    const { failed, failedNames, tiflash } = resultOf(simulate(files('s3'), { ...options, fail: 's3' }));
    assert.deepEqual([failed, failedNames, tiflash], [['10.0.0.2:20160'], ['s3'], undefined]);
  });

  it('is not accepted by survive as a node that is down', () => {
    assert.match(JSON.stringify(survive(filesOf(), { ...options, down: ['s3'] })), /simulate --fail s3/);
  });
});

describe('cold caches', () => {
  const lose = (...nodes: number[]) => `fail: "${nodes.map((at) => `tiflash=10.0.2.${at}:9000`).join()}"`;
  const [loseOne, addOne] = [`at: 0 s, ${lose(1)}`, 'at: 0 s, do: scaleOut, topology: more.yaml'];
  const allHotBytes = once(() => 4 * (played([loseOne]).coldBytes?.mid ?? 0));

  // The share is of the compressed hot data. A node fetches 200 MB/s.
  for (const [title, events, share, nodes, startMs] of [
    ['one of four is lost', [loseOne], 1 / 4, 3, 0],
    ['two of four are lost', [`at: 0 s, ${lose(1, 2)}`], 1 / 2, 2, 0],
    ['one is scaled in', ['at: 0 s, do: scaleIn, store: "10.0.2.1:9000"'], 1 / 4, 3, 0],
    ['a fifth is added', [addOne], 1 / 5, 1, 0],
    ['one is lost and returns much later', [loseOne, 'at: 5 h, heal: "tiflash=10.0.2.1:9000"'], 1 / 4, 3, 0],
    ['one is lost while S3 is away', [loseOne, ...away('0 s', '1 h')], 1 / 4, 3, hour],
  ] as const) {
    it(`fill when ${title}`, () => {
      const hotBytes = allHotBytes();
      const { coldBytes, warmMs, status } = played(events);
      assert.ok(hotBytes > 2e11 && hotBytes < 7e11, `${hotBytes}`);
      assert.equal(mid(coldBytes, 1e9), Math.round((share * hotBytes) / 1e9));
      assert.equal(mid(warmMs, minute), Math.round((startMs + (share * hotBytes) / nodes / 2e5) / minute));
      assert.equal(status, startMs === 0 ? 'ok' : 'warning');
    });
  }

  for (const [title, events, shape, coldGb] of [
    ['take no more than they hold', [loseOne], { cache: 1e10 }, 24],
    ['take no more than a new one holds', [addOne], { cache: 1e10 }, 8],
    ['are unknown without the hot data', [loseOne], { hotData: '' }, null],
    ['do not exist without a capacity', [loseOne], { cache: 0 }, null],
    ['survive a restart', ['at: 0 s, do: restart, store: "10.0.2.1:9000"'], {}, null],
    ['do not fill when no Compute Node is left', [`at: 0 s, ${lose(1, 2, 3, 4)}`], {}, null],
  ] as const) {
    it(title, () => assert.equal(mid(played(events, shape).coldBytes, 1e9), coldGb));
  }

  it('do not block queries once the last Compute Node is back', () => {
    const { backMs, coldBytes } = played([
      `at: 0 s, ${lose(1, 2, 3, 4)}`,
      'at: 1 h, heal: "tiflash=10.0.2.1:9000"',
    ]);
    assert.equal(mid(backMs, minute), 60);
    // That node takes over the Regions of the other three.
    assert.equal(mid(coldBytes, 1e9), mid(played([`at: 0 s, ${lose(2, 3, 4)}`]).coldBytes, 1e9));
  });
});
