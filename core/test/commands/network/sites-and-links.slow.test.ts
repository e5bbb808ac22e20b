import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { check, compare, maintenance, network, type Outcome, simulate, survive } from '#core/index';
import { plan } from '../../answers/spoiled/files';
import { filesWith } from '../../answers/spoiled/screens';

const files = filesWith(stringify(plan));
const problemOf = (answer: Outcome<unknown>) => (answer.ok ? '' : answer.problem);
const cut = (pdLeader: string) => simulate(files, { fail: 'link=east:west', pdLeader, untilMs: 60_000 });

describe('the name of a site in a flag', () => {
  const slips: Record<string, () => Outcome<unknown>> = {
    '--down region=wset': () => survive(files, { down: ['region=wset'] }),
    '--down wset': () => network(files, { down: ['wset'] }),
    '--fail link=east:wset': () => simulate(files, { fail: 'link=east:wset' }),
    '--stop region=wset': () => maintenance(files, { stop: ['region=wset'] }),
    '--pd-leader wset': () => cut('wset'),
    '--pd-leader region=wset': () => cut('region=wset'),
    '--edit leaders region=wset': () => compare(files.slice(0, 2), [], { edits: ['leaders region=wset'] }),
  };
  for (const [flag, ask] of Object.entries(slips))
    it(`suggests the site for ${flag}`, () => assert.match(problemOf(ask()), /“west”\?/));

  it('suggests no other address', () =>
    assert.match(problemOf(survive(files, { down: ['machine=10.7.1.19'] })), /^[^?]*10\.7\.1\.19[^?]*$/));

  for (const name of ['north', 'region=north', 'machine=10.7.2.1'])
    it(`takes --pd-leader ${name}`, () => {
      const answer = cut(name);
      assert.equal(answer.ok && answer.result.cut?.pdLeader?.site, 'north');
    });
});

describe('a busy link in check', () => {
  const withBandwidth = (bitsPerSecond: number) =>
    filesWith(
      stringify({
        ...plan,
        network: { links: [{ between: ['east', 'west'], bandwidth: `${bitsPerSecond} bit/s` }] },
      }),
    );
  for (const [use, isBusy] of [
    [0.79, false],
    [0.81, true],
  ] as const)
    it(`is ${isBusy ? 'a' : 'no'} finding at ${use} of its bandwidth, as in network`, () => {
      const wide = network(withBandwidth(1e10));
      const traffic =
        wide.ok && wide.result.links.find(({ between }) => between === 'east:west')?.bytesPerSecond;
      assert.ok(traffic);
      const narrow = withBandwidth(Math.round((8 * traffic.mid) / use));
      const [checked, answer] = [check(narrow), network(narrow)];
      assert.ok(checked.ok && answer.ok);
      const found = checked.result.files
        .flatMap(({ findings }) => findings)
        .filter(({ code }) => code === 'plan/busy-link');
      const reason = answer.result.outcome.conditions.find(({ what }) => what === 'links')?.reason ?? '';
      assert.deepEqual(
        found.map(({ message }) => reason !== '' && message.includes(reason)),
        isBusy ? [true] : [],
      );
    });
});

describe('the limit on links', () => {
  // 33 sites have 33 × 32 ÷ 2 = 528 links. One line between two regions replaces 16 × 17 = 272 of them.
  const stores = Array.from({ length: 33 }, (_, at) => ({
    host: `10.1.${at}.1`,
    config: { 'server.labels': { region: at < 16 ? 'east' : 'west', zone: `z${at}` } },
  }));
  const topology = {
    path: 'topology.yaml',
    text: stringify({
      server_configs: { pd: { 'replication.location-labels': ['region', 'zone'] } },
      pd_servers: [{ host: '10.1.0.1' }],
      tidb_servers: [{ host: '10.1.0.1' }],
      tikv_servers: stores,
    }),
  };

  it('refuses --require link', () =>
    assert.match(problemOf(survive([topology], { require: 'link' })), /\b528 links.* 496\b/));

  it('leaves the links out of another answer, and says so', () => {
    const answer = survive([topology]);
    assert.ok(answer.ok);
    assert.deepEqual(answer.result.links, []);
    assert.match(answer.result.assumptions.join(), /528 links/);
  });

  it('counts a line between regions once @all', () => {
    const lines = { path: 'topology.plan.yaml', text: 'network: { links: [{ between: [east, west] }] }' };
    const answer = survive([topology, lines], { require: 'link' });
    assert.equal(answer.ok && answer.result.links.length, 528 - 272 + 1);
  });
});
