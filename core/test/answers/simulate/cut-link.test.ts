import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { render } from '#core/base/messages/message';
import { simulate, simulateScenario } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';
import type { OneFailure } from '#core/simulator/simulation/script/failure';
import type { InputFile } from '#core/workspace/files';
import { type Sited, sitedFiles } from '../../model/network/sited';

const zones = { sites: ['z1', 'z2', 'z3'] };
const regions = ['east/e1', 'east/e2', 'west/w1'];
const replaced = (files: InputFile[], from: string | RegExp, to: string) =>
  files.map((file) => ({ ...file, text: file.text.replace(from, to) }));
const withForwarding = (files: InputFile[]) =>
  replaced(files, 'server_configs:', 'server_configs:\n  tidb: { enable-forwarding: true }');

function simulated(files: InputFile[], fail: string, more: Partial<OneFailure> = {}): SimulateResult {
  const answer = simulate(files, { fail, seed: 1, language: 'en', untilMs: 300_000, ...more });
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  return answer.result;
}

function scenario(sited: Sited, ...events: string[]) {
  const text = `topology: topology.yaml\nuntil: 20 min\nevents:\n${events.map((one) => `  - { ${one} }\n`).join('')}`;
  const path = 'a.scenario.yaml';
  return simulateScenario([...sitedFiles(sited), { path, text }], { scenario: path, language: 'en' });
}

const percent = (share: number) => Math.round(share * 100);
const failingBySite = ({ client }: SimulateResult) =>
  client.sites
    .map(({ site, failing }) => `${site} ${percent(failing.low)}–${percent(failing.high)}`)
    .join(', ');

describe('the requests that fail behind a cut link', () => {
  // A TiDB at an end loses a third of the leaders. If one of those has the schema, all writes fail too: with a fifth
  // of writes, that is 1/3 + 2/3 × 1/5 = 47 %. Without PD's leader, only the stated point gets to the other two thirds succeed.
  const points = 'workload: { statements: { pointGet: 60 %, rangeScan: 20 %, write: 20 % } }';
  const rows: readonly (readonly [string, Sited, string])[] = [
    ['PD’s leader is unknown', zones, 'z1 33–100, z2 33–100, z3 0–0'],
    ['PD’s leader is in z1', { ...zones, pdLeader: 'z1' }, 'z1 33–47, z2 100–100, z3 0–0'],
    ['PD’s leader is in z3', { ...zones, pdLeader: 'z3' }, 'z1 33–47, z2 33–47, z3 0–0'],
    ['60 % are point gets', { ...zones, pdLeader: 'z1', plan: points }, 'z1 33–47, z2 60–60, z3 0–0'],
    [
      'all leaders are in z1',
      {
        ...zones,
        pdLeader: 'z1',
        rules: [
          ['voter', 1, 'z1'],
          ['follower', 2, 'z2', 'z3'],
        ],
      },
      'z1 0–0, z2 100–100, z3 0–0',
    ],
    // The replica in z2 reaches no other, so the two in z1 lead all Regions.
    [
      'z3 has no replicas',
      {
        ...zones,
        pdLeader: 'z3',
        rules: [
          ['voter', 2, 'z1'],
          ['voter', 1, 'z2'],
        ],
      },
      'z1 0–0, z2 100–100, z3 0–0',
    ],
  ];
  for (const [name, sited, expected] of rows)
    it(`are ${expected} % if ${name}`, () => {
      assert.equal(failingBySite(simulated(sitedFiles(sited), 'link=z1:z2')), expected);
    });

  it('are none with forwarding, and only those of a server that turns it off', () => {
    const files = withForwarding(sitedFiles({ ...zones, pdLeader: 'z3' }));
    assert.equal(failingBySite(simulated(files, 'link=z1:z2')), 'z1 0–0, z2 0–0, z3 0–0');
    const except = replaced(
      files,
      '- host: 10.0.2.2\n',
      '- { host: 10.0.2.2, config: { enable-forwarding: false } }\n',
    );
    assert.equal(failingBySite(simulated(except, 'link=z1:z2')), 'z1 0–0, z2 33–47, z3 0–0');
  });

  it('follow the leader of PD that the user chooses', () => {
    const result = simulated(sitedFiles({ ...zones, pdLeader: 'z1' }), 'link=z1:z2', { pdLeader: 'z2' });
    assert.equal(failingBySite(result), 'z1 100–100, z2 33–47, z3 0–0');
    assert.deepEqual(result.cut?.pdLeader, { site: 'z2', standing: 'known', choices: zones.sites });
  });

  it('are a sixth of one server’s if a scenario cuts it from one of six stores', () => {
    const answer = scenario(
      zones,
      'at: 0 s, fail: machine=10.0.1.2, how: { partition: { to: machine=10.0.2.11 } }',
    );
    // With the schema on that store, 1/6 + 5/6 × 1/5 = 33 %.
    assert.equal(answer.ok && failingBySite(answer.result), 'z1 17–33, z2 0–0, z3 0–0');
  });
});

describe('the verdict on a cut', () => {
  const at = (zone: string) => sitedFiles({ ...zones, plan: `workload: { zone: ${zone} }` });
  const guessed = sitedFiles(zones).filter(({ path }) => path === 'topology.yaml');
  const withoutTidb = replaced(sitedFiles(zones), /tidb_servers:\n( {2}- .*\n)+/, '');
  const unnamed = [
    { path: 'cluster.yaml', text: readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8') },
  ];
  const rows = [
    ['any site', sitedFiles(zones), 'link=z1:z2', 'failed', /^Queries from z1 and z2 fail/],
    ['z1', at('z1'), 'link=z1:z2', 'failed', /^Queries from z1 fail/],
    ['z3', at('z3'), 'link=z1:z2', 'ok', /not interrupted/],
    ['z1', at('z1'), 'link=z1:z2,link=z1:z3', 'failed', /^Queries from z1 fail/],
    ['z2', at('z2'), 'link=z1:z2,link=z1:z3', 'ok', /returns by itself/],
    ['any site', sitedFiles(zones), 'link=z1:z2,zone=z3', 'failed', /PD has no majority/],
    ['any site', sitedFiles(zones), 'link=z1:z2,link=z1:z3,link=z2:z3', 'failed', /PD has no majority/],
    ['a file without TiDB', withoutTidb, 'link=z1:z2', 'unknown', /probably fail/],
    ['zones that no file names', unnamed, 'link=zone-a:zone-b', 'unknown', /probably fail/],
    ['a guessed site', guessed, 'link=z1:z2', 'unknown', /probably fail/],
    ['a guessed site, with forwarding', withForwarding(guessed), 'link=z1:z2', 'unknown', /probably returns/],
  ] as const;
  for (const [where, files, fail, status, headline] of rows)
    it(`is ${status} for ${fail} and an application in ${where}`, () => {
      const { outcome, verdict, lost } = simulated(files, fail);
      assert.deepEqual([outcome.status, verdict.ok, lost], [status, status !== 'failed', 0]);
      assert.match(outcome.headline, headline);
    });

  for (const [name, files] of [
    ['stated', sitedFiles(zones)],
    ['guessed', guessed],
  ] as const)
    it(`is the same whichever side of a partition is named, with ${name} zones`, () => {
      const [one, other] = ['zone=z3', 'zone=z1,zone=z2'].map((fail) => {
        const { outcome, cut, failed, failedNames, client, events } = simulated(files, fail, {
          how: 'partition',
        });
        return { outcome, cut, failed, failedNames, client, events };
      });
      assert.deepEqual(other, one);
      assert.equal(one?.cut?.title, 'z3 is cut off');
      assert.equal(one?.cut?.sites[0]?.status, name === 'stated' ? 'ok' : 'unknown');
      assert.match(one?.outcome.headline ?? '', /^(Service returns|Downtime)/);
    });
});

describe('the failure `link=A:B`', () => {
  const rows = [
    [zones.sites, 'link=Z2:z1', 'the link z1–z2 is cut'],
    [regions, 'link=west:east', 'the link east–west is cut, so w1 is cut off'],
    [regions, 'link=e1:east', 'the link e1–east is cut'],
    [['east/a', 'east/b', 'west/a'], 'link=east/a:b', 'the link b–east/a is cut'],
    [zones.sites, 'link=z1:z2,store=10.0.3.11:20160', '10.0.3.11:20160 fails and the link z1–z2 is cut'],
  ] as const;
  for (const [sites, fail, title] of rows)
    it(`says “${title}” for ${fail}`, () => {
      assert.equal(simulated(sitedFiles({ sites }), fail).cut?.title, title);
    });

  const refusals = [
    [zones.sites, { fail: 'link=z1:z9' }, /z1, z2 and z3/],
    [zones.sites, { fail: 'link=z1' }, /two ends/],
    [zones.sites, { fail: 'link=z1:z2', how: 'hang' }, /only be cut/],
    [zones.sites, { fail: 'link=z1:z2', pdLeader: 'z9' }, /No running PD member/],
    [['z1'], { fail: 'link=z1:z2' }, /no links/],
  ] as const;
  for (const [sites, request, said] of refusals)
    it(`is refused for ${Object.values(request).join(' ')} in ${sites.length} sites`, () => {
      const answer = simulate(sitedFiles({ sites }), { ...request, seed: 1, language: 'en' });
      assert.match(answer.ok ? '' : render(answer.problem, 'en'), said);
    });
});

describe('links in a scenario', () => {
  const cut = (link: string, minute: number) => `at: ${minute} min, fail: "link=${link}"`;
  const mend = (link: string, minute: number) => `at: ${minute} min, heal: "link=${link}"`;
  const rows = [
    [[cut('z1:z2', 0), mend('z2:z1', 5)], 'z1 0–0, z2 0–0, z3 0–0'],
    [[cut('z1:z2', 0), cut('z1:z3', 2)], 'z1 100–100, z2 0–0, z3 0–0'],
    [[cut('z1:z2', 0), cut('z1:z3', 2), mend('z1:z2', 4)], 'z1 33–100, z2 0–0, z3 33–100'],
    [
      [cut('z1:z2', 0), 'at: 1 min, fail: zone=z1, how: power', 'at: 3 min, heal: zone=z1'],
      'z1 33–100, z2 33–100, z3 0–0',
    ],
  ] as const;
  for (const [events, expected] of rows)
    it(`end with ${expected} % after ${events.join('; ')}`, () => {
      const answer = scenario(zones, ...events);
      assert.equal(answer.ok ? failingBySite(answer.result) : render(answer.problem, 'en'), expected);
    });

  it('follow the leader of PD that the user chooses', () => {
    const path = 'a.scenario.yaml';
    const file = { path, text: `topology: topology.yaml\nevents:\n  - { ${cut('z1:z2', 0)} }\n` };
    const answer = simulateScenario([...sitedFiles(zones), file], {
      scenario: path,
      language: 'en',
      pdLeader: 'z3',
    });
    assert.equal(answer.ok && failingBySite(answer.result), 'z1 33–47, z2 33–47, z3 0–0');
  });

  it('refuse a site that the cluster does not have', () => {
    const answer = scenario(zones, cut('z1:z9', 0));
    assert.match(answer.ok ? '' : render(answer.problem, 'en'), /z1, z2 and z3/);
  });
});

describe('the waits after a failure', () => {
  const plan = `workload: { zone: z1 }
network:
  links:
    - { between: [z1, z2], roundTrip: 4 ms }
    - { between: [z1, z3], roundTrip: 40 ms }
    - { between: [z2, z3], roundTrip: 44 ms }`;
  const files = sitedFiles({
    ...zones,
    plan,
    pdLeader: 'z1',
    rules: [
      ['voter', 1, 'z1'],
      ['follower', 1, 'z2'],
      ['follower', 1, 'z3'],
    ],
  });
  // A write takes 3.5 trips of 0.2 ms within z1, and one to the nearest replica that answers.
  const rows = [
    ['zone=z3', {}, 4.7, undefined],
    ['zone=z2', {}, 40.7, true],
    ['link=z1:z2', {}, 40.7, true],
    ['zone=z2', { healsMs: 120_000 }, 4.7, false],
  ] as const;
  for (const [fail, more, writeMs, lasts] of rows)
    it(`are ${writeMs} ms after ${fail}${'healsMs' in more ? ' is back' : ''}`, () => {
      const { sites, slowdown } = simulated(files, fail, more).client;
      assert.deepEqual([sites[0]?.waits?.writeMs.toFixed(1), slowdown?.lasts], [String(writeMs), lasts]);
    });
});

describe('the requests that lose their TiDB', () => {
  const rows = [
    ['', 1 / 3],
    ['workload: { zone: z1 }', 1],
    ['workload: { zone: z2 }', 0],
  ] as const;
  for (const [plan, share] of rows)
    it(`are ${percent(share)} % if that of z1 fails, with “${plan}”`, () => {
      const { errors } = simulated(sitedFiles({ ...zones, plan }), 'tidb=10.0.1.2:4000').client;
      assert.equal(percent(errors[0]?.share ?? 0), percent(share));
    });
});

describe('the advice on the load balancer after a partition', () => {
  // Without location-labels, some Regions have two replicas in z1. The other TiDB cannot serve those either.
  const unlabelled = replaced(
    sitedFiles(zones),
    /replication\.location-labels: .*/,
    'replication.max-replicas: 3',
  );
  const rows = [
    ['every Region keeps its majority', sitedFiles(zones), true],
    ['some Regions lose their majority', unlabelled, false],
  ] as const;
  for (const [name, files, isGiven] of rows)
    it(`is ${isGiven ? 'given' : 'not given'} if ${name}`, () => {
      const { cut } = simulated(files, 'zone=z1', { how: 'partition' });
      assert.equal(/load balancer/.test(cut?.sentence ?? assert.fail()), isGiven);
    });
});

describe('a partition into equal sides', () => {
  // Each zone has two TiKV and one of the two PD members, so neither has PD's majority.
  const files = sitedFiles({ sites: ['z1', 'z2'] });
  const rows = [
    ['link=z1:z2', {}],
    ['zone=z1', { how: 'partition' }],
    ['zone=z2', { how: 'partition' }],
  ] as const;
  for (const [fail, more] of rows)
    it(`cuts off the later side for ${fail}`, () =>
      assert.deepEqual(simulated(files, fail, more).cut?.domains, ['zone=z2']));
});
