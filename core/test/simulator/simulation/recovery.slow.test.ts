import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { render } from '#core/base/messages/message';
import { simulateScenario } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';
import { screenOf } from '../../answers/simulate/screen';
import { zoned } from '../../cluster-of';

type Texts = Readonly<Record<string, string>>;

/** Six stores in three zones. PD and TiDB are on the first host of each zone. */
const threeZones: Texts = { 'topology.yaml': zoned(3, 2) };

const sample = 'samples/dr-primary';
const twoSites: Texts = Object.fromEntries(
  readdirSync(sample)
    .filter((name) => /\.(?:yaml|json)$/.test(name))
    .map((name) => [name, readFileSync(`${sample}/${name}`, 'utf8')]),
);

function changed(texts: Texts, path: string, from: string | RegExp, to: string): Texts {
  return { ...texts, [path]: (texts[path] ?? '').replace(from, to) };
}

function answer(texts: Texts, scenario: string) {
  const files = Object.entries(texts).map(([path, text]) => ({ path, text }));
  return simulateScenario(files, { scenario, language: 'en' });
}

function withEvents(texts: Texts, events: readonly string[]) {
  const list = events.map((event) => `  - { at: ${event} }\n`).join('');
  const text = `topology: topology.yaml\nstate: { fill: 20 %, regions: 240 }\nevents:\n${list}`;
  return answer({ ...texts, 'a.scenario.yaml': text }, 'a.scenario.yaml');
}

function play(texts: Texts, ...events: readonly string[]): SimulateResult {
  const played = withEvents(texts, events);
  return played.ok ? played.result : assert.fail(render(played.problem, 'en'));
}

function dataLost(result: SimulateResult): string | undefined {
  return screenOf(result).figures.find(({ label }) => label === 'Data lost')?.text;
}

const two = 'host=z1h2,host=z2h2';
const three = `${two},host=z3h2`;
const fail = (domains: string, how = 'crash') => `0 s, fail: "${domains}", how: ${how}`;
const recover = (stores: string, at = '10 min') => `${at}, do: recover, store: "${stores}"`;

describe('unsafe recovery', () => {
  // What fails and how; the shares that are forced and emptied; seconds; the headline.
  const rows: readonly (readonly [string, string, number, number, number, RegExp])[] = [
    ['host=z1h2', 'crash', 0, 0, 10, /No Region needed/],
    [two, 'crash', 1 / 4, 0, 60, /confirmed writes may be lost/],
    [two, 'partition', 1 / 4, 0, 60, /confirmed writes may be lost/],
    [three, 'crash', 3 / 8, 1 / 8, 70, /Regions are empty/],
    [three, 'power', 3 / 8, 1 / 8, 70, /Regions are empty/],
  ];
  for (const [domains, how, forced, emptied, seconds, headline] of rows) {
    it(`${how} of ${domains}: takes ${seconds} s, and all copies come back`, () => {
      const result = play(threeZones, fail(domains, how), recover(domains));
      assert.equal(result.operations[0]?.endsMs, 600_000 + seconds * 1000);
      assert.ok(Math.abs((result.recovery?.forced ?? 1) - forced) < 0.08, `${result.recovery?.forced}`);
      assert.ok(Math.abs((result.recovery?.emptied ?? 1) - emptied) < 0.06);
      assert.ok(Math.abs(result.lost - (result.recovery?.emptied ?? 1)) < 1e-9);
      assert.equal(result.outcome.status, 'warning');
      assert.match(result.outcome.headline, headline);
      assert.equal(dataLost(result) === 'none', forced === 0);
      assert.equal(/ADMIN CHECK/.test(JSON.stringify(result.verdict.next)), forced > 0);
      const left = result.stores.filter(({ after }) => after.state !== 'Tombstone');
      assert.equal(left.length, 6 - domains.split(',').length);
      assert.equal(
        left.reduce((sum, { after }) => sum + after.peers, 0),
        3 * 240,
      );
      assert.ok((result.repair?.startsMs ?? 0) >= 600_000 + seconds * 1000);
      assert.ok(result.events.every(({ what }) => !/marked Down/.test(what)));
    });
  }

  for (const [setting, seconds] of [
    ['', 60],
    ['  tikv: { raftstore.pd-heartbeat-tick-interval: 24s }\n', 24],
  ] as const) {
    it(`lets requests wait ${seconds} s more, until PD has heard from the recovered Regions`, () => {
      const texts = changed(threeZones, 'topology.yaml', 'server_configs:\n', `server_configs:\n${setting}`);
      const { operations, client, events } = play(texts, fail(two), recover(two));
      const endsMs = operations[0]?.endsMs ?? 0;
      const knownMs = endsMs + 1000 * seconds;
      assert.deepEqual([client.recoveredMs?.low, client.recoveredMs?.mid], [endsMs, knownMs]);
      assert.equal(events.find(({ what }) => /knows all recovered Regions/.test(what))?.tMs, knownMs);
    });
  }

  const old = { 'topology.yaml': `# regionwise: version=v5.4.3\n${zoned(3, 2)}` };
  const obstacles: readonly (readonly [RegExp, readonly string[], number, Texts?])[] = [
    [/10.0.3.2:20160 is up and connected/, [fail(two), recover(three)], 0],
    [/is up and connected/, [fail(two), recover(two, '20 s')], 0],
    [/no majority/, [fail('zone=z1,zone=z2'), recover('zone=z1,zone=z2')], 0],
    [/tikv-ctl/, [fail(two), recover(two)], 0, old],
    [/report of 10.0.2.2:20160/, [fail(two), recover('host=z1h2')], 1],
    [/still running/, [fail(two), recover('host=z1h2'), recover('host=z2h2', '11 min')], 1],
    [/no majority/, [fail(two), recover(two), '615 s, fail: "host=z1h1,host=z2h1"'], 2],
  ];
  for (const [why, events, tombstones, texts = threeZones] of obstacles) {
    it(`does not finish: ${events.join('; ')}`, () => {
      const { operations, stores, client, recovery } = play(texts, ...events);
      assert.match(operations.at(-1)?.blockedBy ?? '', why);
      assert.equal(stores.filter(({ after }) => after.state === 'Tombstone').length, tombstones);
      assert.deepEqual([client.recoveredMs, recovery], [null, undefined]);
    });
  }

  it('succeeds at a second attempt that names the remaining stores', () => {
    const { operations, unavailable } = play(
      threeZones,
      fail(two),
      recover('host=z1h2'),
      recover(two, '20 min'),
    );
    assert.deepEqual(
      operations.map(({ endsMs }) => endsMs),
      [null, 21 * 60_000],
    );
    assert.equal(unavailable.at(-1)?.share, 0);
  });

  it('never lets a removed store rejoin', () => {
    const result = play(threeZones, fail(two, 'power'), recover(two), `12 min, heal: "${two}"`);
    assert.equal(result.healsMs, undefined);
    assert.ok(result.events.some(({ what }) => /PD refuses the Tombstone/.test(what)));
  });

  for (const [event, problem] of [
    ['0 s, do: recover', /needs `store`/],
    [recover('tidb=10.0.1.1:4000'), /is not a store/],
    [recover('10.9.9.9:20160'), /10\.9\.9\.9/],
  ] as const) {
    it(`is an error: ${event}`, () => {
      const played = withEvents(threeZones, [event]);
      assert.match(played.ok ? '' : render(played.problem, 'en'), problem);
    });
  }

  const advised: readonly (readonly [Texts, string])[] = [
    [threeZones, two],
    [threeZones, three],
    [threeZones, 'zone=z1,host=z2h2'],
    [twoSites, 'dc=east'],
  ];
  for (const [texts, domains] of advised) {
    it(`brings service back with the stores that the advice names after ${domains}`, () => {
      const { verdict } = play(texts, fail(domains));
      const step = verdict.next.find(({ commands }) => commands.join().includes('remove-failed-stores'));
      const stores = step?.commands.join().match(/[\d.]+:20160/g) ?? [];
      const { client, unavailable } = play(texts, fail(domains), recover(stores.join(',')));
      assert.equal(unavailable.at(-1)?.share, 0);
      assert.ok((client.recoveredMs?.high ?? Number.POSITIVE_INFINITY) < 13 * 60_000);
    });
  }
});

describe('DR auto-sync', () => {
  const setting = (line: string) =>
    changed(twoSites, 'topology.yaml', '  pd:\n', `  pd:\n    replication-mode.dr-auto-sync.${line}\n`);
  const west = fail('dc=west', 'power');
  const back = (at: string) => `${at}, heal: dc=west`;
  const away = 'async_wait 60, async 70';
  // The events; each state after the first with its start in seconds; until when writes fail.
  const rows: readonly (readonly [readonly string[], string, number | undefined, Texts?])[] = [
    [[west, back('50 s')], '', 50],
    [[west, back('65 s')], 'async_wait 60, sync 65', 65],
    [[west], away, 80],
    [[fail('host=west1')], away, 80],
    [[west, back('10 min')], `${away}, sync_recover 600, sync 670`, 80],
    [[west], 'async_wait 15, async 25', 35, setting('wait-store-timeout: 15s')],
    [
      [west, back('2 min')],
      `${away}, sync_recover 370.5, sync 440.5`,
      80,
      setting('wait-recover-timeout: 5m'),
    ],
    [[west, back('10 min'), '605 s, fail: host=west1'], `${away}, sync_recover 600, async 665`, 675],
    [
      [west],
      away,
      80,
      changed(
        changed(twoSites, 'topology.yaml', 'v8.5.0', 'v7.1.5'),
        'topology.plan.yaml',
        'v8.5.0',
        'v7.1.5',
      ),
    ],
    [[fail('dc=east')], '', undefined],
    [[fail('dc=west,dc=north')], '', undefined],
  ];
  for (const [events, states, seconds, texts = twoSites] of rows) {
    it(`${events.join('; ')}: ${states || 'stays in sync'}`, () => {
      const { drAutoSync, client } = play(texts, ...events);
      const got = drAutoSync?.states.slice(1).map(({ state, tMs }) => `${state} ${tMs / 1000}`);
      assert.equal(got?.join(', '), states);
      assert.equal(client.recoveredMs?.mid, seconds && seconds * 1000);
    });
  }

  const off = fail('host=west1', 'power');
  const lost = (at: string) => `${at}, fail: dc=east`;
  const on = (at: string) => `${at}, heal: host=west1`;
  // The state in which the primary site is lost, and the second from which on writes may be lost.
  const losses: readonly (readonly [string, number | null, readonly string[]])[] = [
    ['sync', null, [lost('0 s')]],
    ['async_wait', null, [off, lost('65 s'), on('5 min')]],
    ['async', 70, [off, lost('2 min'), on('5 min')]],
    ['sync_recover', 70, [off, on('2 min'), lost('150 s')]],
    ['sync', null, [off, on('2 min'), lost('5 min')]],
  ];
  for (const [state, since, events] of losses) {
    it(`loses ${since === null ? 'nothing' : 'writes'} in ${state}: ${events.join('; ')}`, () => {
      const result = play(twoSites, ...events, recover('dc=east'));
      const { primaryLost } = result.drAutoSync ?? {};
      assert.deepEqual(
        [primaryLost?.state, primaryLost?.unsyncedSinceMs, primaryLost?.mayLoseWrites],
        [state, since && since * 1000, since !== null],
      );
      assert.match(
        dataLost(result) ?? '',
        since === null ? /^none, if DR_STATE/ : /^possibly the last writes/,
      );
      assert.equal(result.outcome.status, 'warning');
      assert.equal(result.unavailable.at(-1)?.share, 0);
      assert.match(JSON.stringify(result.verdict.next), /rule-bundle/);
    });
  }

  it('recovers from a learner where the DR voter is lost too, and promises nothing', () => {
    const domains = 'dc=east,host=west1';
    const { drAutoSync, recovery, client } = play(twoSites, fail(domains), recover(domains));
    assert.deepEqual(
      [drAutoSync?.primaryLost?.state, drAutoSync?.primaryLost?.mayLoseWrites],
      ['sync', true],
    );
    assert.equal(recovery?.emptied, 0);
    assert.notEqual(client.recoveredMs, null);
  });

  it('is async from the start where the DR site has only learners, and recovers from them', () => {
    const learners = changed(twoSites, 'rules.json', '"follower"', '"learner"');
    const { drAutoSync, recovery, client } = play(learners, lost('0 s'), recover('dc=east'));
    assert.deepEqual([drAutoSync?.states[0]?.state, drAutoSync?.primaryLost?.mayLoseWrites], ['async', true]);
    assert.equal(recovery?.emptied, 0);
    assert.notEqual(client.recoveredMs, null);
  });

  it('stays in sync, and writes wait for the repair, where PD overrates the voters of the DR site', () => {
    const { 'rules.json': _, ...withoutRules } = twoSites;
    const { drAutoSync, client, repair, verdict } = play(withoutRules, fail('host=west1'));
    assert.equal(drAutoSync?.states.length, 1);
    assert.ok(Math.abs((client.recoveredMs?.high ?? 0) - (repair?.endsMs ?? 0)) < 5 * 60_000);
    assert.match(verdict.sentence, /a voter at both sites again/);
  });

  for (const scenario of Object.keys(twoSites).filter((name) => name.endsWith('.scenario.yaml'))) {
    it(`meets the expectations of the sample ${scenario}`, () => {
      const played = answer(twoSites, scenario);
      assert.ok(played.ok && played.result.expect.length > 0 && played.result.verdict.ok);
    });
  }
});
