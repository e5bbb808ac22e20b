import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { MenuAnswer } from '#server/protocol/failure-menu';
import type { Run, SimulateAnswer } from '#server/protocol/requests';
import { hintsAt } from '#server/protocol/run-story';
import { LanguageClient } from '../language-client';

const zones = [1, 2, 3];
const servers = (role: string, last: number) =>
  `${role}_servers:\n${zones.map((zone) => `  - host: 10.20.${zone}.${last}\n`).join('')}`;
const store = (zone: number, index: number) =>
  `  - host: 10.20.${zone}.3${index}\n    config: { server.labels: { zone: az${zone}, host: kv${index} } }\n`;

/** Only the stores have labels, so the zones of PD and TiDB are guessed from their subnets. */
const six = `server_configs:
  pd:
    replication.location-labels: [zone, host]
${servers('pd', 11)}${servers('tidb', 21)}tikv_servers:
${zones.map((zone) => store(zone, 2 * zone - 1) + store(zone, 2 * zone)).join('')}`;

/** 6.6 TB fill six disks of 2 TB to 55 %. Four of them would need 82.5 %, and PD stops at 80 %. */
const plan = `workload: { sizeOnDisk: 6.6 TB, qps: 12000 }
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 2 TB }
`;

describe('language server: the file alone tells a failure', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready();
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
  let opened = 0;
  function open(text: string, planText?: string): string {
    const folder = `file:///story-${++opened}`;
    if (planText) client.openAt(`${folder}/topology.plan.yaml`, planText);
    return client.openAt(`${folder}/topology.yaml`, text);
  }
  async function told(uri: string, run: Run) {
    const answer = await client.request<SimulateAnswer>('regionwise/simulate', { uri, ...run });
    const { story } = answer;
    assert.ok(story, answer.problem);
    const rowsAt = (step: number) =>
      story.steps.at(step)?.sections.map(({ titles }) => titles.join(' | ')) ?? [];
    return { answer, story, rowsAt };
  }

  const cases: readonly [what: string, plan: string | undefined, Run, status: RegExp, rows: RegExp][] = [
    [
      'a zone',
      undefined,
      { fail: 'zone=az2' },
      /^\? Simulated: az2 is down · probably survives · \d\d s of downtime · no data lost$/,
      /^2 of 3 PD are up, which is a majority\n2 of 3 TiDB are up\n4 of 6 TiKV are up$/,
    ],
    [
      'a zone whose replicas do not fit elsewhere',
      plan,
      { fail: 'zone=az2' },
      // Four disks take 20 points each of the 2 × 55 that are lost.
      /^\? Simulated: az2 is down · \d\d s of downtime · no data lost · the repair stops at 7[2-4] %$/,
      /\| CPU 36 % → 5[34] %\n▲ 4 of 6 TiKV are up \| Disks 55 % → 75 % full \| Memory \d\d %$/,
    ],
    [
      'a zone and half of another',
      undefined,
      { fail: ['zone=az2', 'host=kv1'] },
      /^✕ Simulated: az2 and kv1 are down · half of the data is offline/,
      /\n✕ 3 of 6 TiKV are up \| 50 % of the data is offline$/,
    ],
    [
      'two zones',
      undefined,
      { fail: ['zone=az1', 'zone=az2'] },
      /^✕ Simulated: az1 and az2 are down · all of the data is offline/,
      /^✕ 1 of 3 PD is up, which is no majority\n1 of 3 TiDB is up\n✕ 2 of 6 TiKV are up \| 100 %/,
    ],
    [
      'a link',
      undefined,
      { fail: 'link=az1:az2' },
      /^\? Simulated: the link az1–az2 is cut · queries probably fail/,
      /^3 of 3 PD are up\n✕ 3 of 3 TiDB are up \| 2 cannot serve all queries\n/,
    ],
    [
      'a partition',
      undefined,
      { fail: 'zone=az3', how: 'partition' },
      /^\? Simulated: az3 is cut off · downtime \d\d s, at most \d\d s \(assumed\)(?!.*downtime)/,
      /^2 of 3 PD can be reached, which is a majority\n/,
    ],
    [
      'a zone, while a value of the plan file cannot be read',
      plan.replace('cpu', 'cores'),
      { fail: 'zone=az2' },
      /^\? Simulated: az2 is down · cannot read/,
      /4 of 6 TiKV are up/,
    ],
  ];
  // These rows vary a path that another row takes.
  const variants: readonly string[] = ['a zone and half of another', 'two zones', 'a partition'];
  for (const [what, planText, run, status, rows] of cases)
    it(`has the status bar and the lenses for ${what}${variants.includes(what) ? ' @all' : ''}`, async () => {
      const { story, rowsAt } = await told(open(six, planText), run);
      assert.match(story.statusLine, status);
      assert.match(rowsAt(-1).join('\n'), rows);
    });

  for (const [what, planText, run, colour] of [
    ['no trouble', undefined, { fail: 'zone=az2' }, 'unknown'],
    ['a repair that stops', plan, { fail: 'zone=az2' }, 'warning'],
    ['failing queries', undefined, { fail: 'link=az1:az2' }, 'failed'],
  ] as const)
    it(`keeps the mark of the report for guessed zones, in the colour of ${what}`, async () => {
      const { answer, story } = await told(open(six, planText), run);
      assert.deepEqual([answer.caption?.status, story.statusLine[0], story.status], ['unknown', '?', colour]);
      assert.ok(answer.html?.includes(`data-colour="${colour}"`));
    });

  it('has a title and lenses for each step, and replaces whole sections', async () => {
    const { answer, story, rowsAt } = await told(open(six, plan), { fail: 'zone=az2' });
    assert.equal(story.steps.length, answer.stepLines?.length);
    assert.match(
      story.steps.map(({ title }) => title).join(),
      /^Before,az2 fails,\d\d s later,30 min later,[\d.]+ h later$/,
    );
    assert.match(
      rowsAt(0).join('\n'),
      /^3 of 3 PD are up\n3 of 3 TiDB are up \| CPU 36 %\n6 of 6 TiKV are up \| Disks 55 % full/,
    );
    assert.match(rowsAt(1).join('\n'), /\n4 of 6 TiKV are up \| Disks 55 % full/);
    assert.deepEqual(
      story.steps[0]?.sections.map(({ line, lastLine }) => [line, lastLine]),
      [
        [3, 6],
        [7, 10],
        [11, 23],
      ],
    );
  });

  it('names a guess once, and keeps the marks of the lines', async () => {
    const { answer } = await told(open(six), { fail: 'link=az1:az2', pdLeader: 'az1' });
    assert.deepEqual(
      hintsAt(answer).map(({ line, state, text }) => `${line} ${state} ${text}`),
      [
        '0 full ? Queries probably fail',
        '3 same ? Zones are guessed from subnets',
        '8 filling ▲ cannot reach 33 % of the leaders',
        '9 full ✕ cannot reach PD’s leader',
        '10 met ✓ serves all queries',
      ],
    );
    assert.equal(answer.caption?.status, 'unknown');
  });

  it('counts the Pods of a manifest, also those of TiFlash', async () => {
    const uri = open(readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8'));
    const { rowsAt } = await told(uri, { fail: 'zone=zone-a' });
    assert.match(
      rowsAt(-1).join('\n'),
      /^2 of 3 PD .*\n4 of 6 TiKV .*\n2 of 3 TiDB .*\n1 of 2 TiFlash is up/,
    );
  });

  it('lists the nodes at the ends of a link', async () => {
    const { menu } = await client.request<MenuAnswer>('regionwise/domains', { uri: open(six) });
    const partAt = (wanted: string) => menu?.parts.find(({ path }) => path === wanted);
    assert.deepEqual(partAt('link=az1:az2')?.ends, [partAt('zone=az1')?.nodes, partAt('zone=az2')?.nodes]);
  });
});
