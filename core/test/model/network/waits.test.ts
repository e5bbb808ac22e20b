import { strict as assert } from 'node:assert';
import type { RequestKind } from '#core/model/network/hops';
import { linkName } from '#core/model/network/links';
import { withLeadersAt, withNodesDown } from '#core/model/network/network';
import { meanWaitsOf, waitOf } from '#core/model/network/waits';
import { type Sited, sitedNetwork, siteNamed } from './sited';

// A trip within a site takes 1 ms. From a, b is 4 ms away and c 40 ms. From b, c is 44 ms away.
const links = `network:
  host: 1 ms
  links:
    - { between: [a, b], roundTrip: 4 ms }
    - { between: [c, a], roundTrip: 40 ms }
    - { between: [b, c], roundTrip: 44 ms }
`;
const spread: Sited = { sites: ['a', 'b', 'c'], plan: links, pdLeader: 'a' };
const kept: Sited = {
  ...spread,
  rules: [
    ['leader', 1, 'a'],
    ['voter', 2, 'b', 'c'],
  ],
};
const reading = (mode: string): Sited => ({
  knowsZones: true,
  ...kept,
  plan: `${links}workload: { replicaRead: ${mode} }`,
});
const sync = [
  'replication-mode: dr-auto-sync',
  'dr-auto-sync.label-key: zone',
  'dr-auto-sync.primary: a',
  'dr-auto-sync.dr: c',
];
const twoCentres: Sited = {
  sites: ['a', 'c'],
  plan: 'network: { host: 1 ms, zone: 40 ms }',
  rules: [
    ['voter', 2, 'a'],
    ['follower', 1, 'c'],
  ],
};
const cities = 'network: { host: 1 ms, zone: 2 ms, region: 30 ms }';

const rows: readonly (readonly [string, Sited, from: string, RequestKind, ms: number])[] = [
  ['beside the leaders', kept, 'a', 'point', 1],
  ['beside the leaders', kept, 'a', 'write', 1.5 + 2 + 4],
  ['far from the leaders', kept, 'c', 'read', 60 + 40],
  ['far from the leaders', kept, 'c', 'index', 60 + 80],
  ['far from the leaders', kept, 'c', 'write', 60 + 80 + 4],
  ['far from the leaders', kept, 'c', 'transaction', 120 + 200 + 4],
  ['with two phases', { ...kept, version: 'v4.0.16' }, 'c', 'write', 120 + 120 + 8],
  ['with a far PD leader', { ...kept, pdLeader: 'c' }, 'a', 'read', 60 + 1],
  ['with PD’s leader taken to be beside the leaders', { ...kept, pdLeader: '' }, 'a', 'read', 1.5 + 1],
  ['with any PD leader', { ...spread, pdLeader: '' }, 'a', 'read', 2.5 * 15],
  ['with spread leaders', spread, 'a', 'write', 1.5 + 2 * 15 + (4 + 4 + 40) / 3],
  ['from a follower', reading('follower'), 'c', 'point', (44 + 4 + 1 + 40) / 2],
  ['from the closest replica', reading('closest-replicas'), 'c', 'point', 1 + 40],
  ['with closest-adaptive', reading('closest-adaptive'), 'c', 'point', 40],
  ['with a majority in one centre', twoCentres, 'a', 'write', 1.5 + 2 + 1],
  [
    'under DR auto-sync',
    { ...twoCentres, pd: sync.map((key) => `replication-mode.${key}`) },
    'a',
    'write',
    1.5 + 2 + 40,
  ],
  ['with one replica', { ...spread, pd: ['replication.max-replicas: 1'] }, 'a', 'write', 1.5 + 2 * 15],
  [
    'with two zones in each of three regions',
    { sites: ['e/1', 'e/2', 'n/3', 'n/4', 'w/5', 'w/6'], plan: cities, pdLeader: '1' },
    '1',
    'write',
    1.5 + (2 * (1 + 2 + 4 * 30)) / 6 + 30,
  ],
  // The leader has a second replica in its region in 4 of the 6 cases.
  [
    'with two zones in each of two regions',
    { sites: ['e/1', 'e/2', 'w/3', 'w/4'], plan: cities, pdLeader: '1' },
    '1',
    'write',
    1.5 + (2 * (1 + 2 + 60)) / 4 + (4 * 2 + 2 * 30) / 6,
  ],
];

const assertClose = (actual: number, expected: number) =>
  assert.ok(Math.abs(actual - expected) < 1e-6, `${actual} is not ${expected}`);

describe('the wait on the network', () => {
  for (const [name, sited, from, kind, ms] of rows)
    it(`is ${ms.toFixed(1)} ms for a request of the kind ${kind} ${name}`, () => {
      const network = sitedNetwork(sited);
      assertClose(waitOf(network, siteNamed(network, from), kind).ms.mid, ms);
    });

  it('ranges from the best place of the leader to the worst', () => {
    const network = sitedNetwork(spread);
    const { low, high } = waitOf(network, siteNamed(network, 'a'), 'write').ms;
    assert.deepEqual([low, high], [1 + 2 + 4, 2 + 80 + 40]);
  });

  for (const [down, commitMs] of [
    ['c', 4],
    ['b', 40],
  ] as const)
    it(`has a commit of ${commitMs} ms while ${down} is down`, () => {
      const network = sitedNetwork(kept);
      const lost = network.facts.nodes.filter(({ domains }) => domains.get('zone') === down);
      assertClose(
        meanWaitsOf(withNodesDown(network, new Set(lost.map(({ id }) => id)))).writeMs,
        3.5 + commitMs,
      );
    });

  it('keeps the application in its place when the leaders move', () => {
    const network = sitedNetwork(spread);
    assertClose(meanWaitsOf(withLeadersAt(network, siteNamed(network, 'a'))).writeMs, 3.5 * 15 + 4);
  });

  it('is that of one link with 150 zones @all', () => {
    const sites = Array.from({ length: 150 }, (_, index) => `z${index}`);
    const network = sitedNetwork({ sites, plan: 'network: { host: 2 ms, zone: 2 ms }', pdLeader: 'z0' });
    assertClose(waitOf(network, siteNamed(network, 'z7'), 'write').ms.mid, 4.5 * 2);
  });
});

describe('the links', () => {
  const sites = ['east/e1', 'east/e2', 'west/w1'];
  const linksWith = (...entries: string[]) =>
    sitedNetwork({ sites, plan: `network: { links: [${entries}] }` })
      .links.all()
      .map((link) => [linkName(link), link.roundTripMs.mid, link.isAssumed]);

  it('join each pair of sites, with the usual round trips', () =>
    assert.deepEqual(linksWith(), [
      ['e1:e2', 1, true],
      ['e1:w1', 30, true],
      ['e2:w1', 30, true],
    ]));

  it('have one line for an entry between regions', () =>
    assert.deepEqual(linksWith('{ between: [West, east], roundTrip: 20 ms }'), [
      ['e1:e2', 1, true],
      ['east:west', 20, false],
    ]));

  it('take the round trip of the narrowest entry', () => {
    const entries = '{ between: [east, west], roundTrip: 20 ms }, { between: [e2, w1], roundTrip: 25 ms }';
    const network = sitedNetwork({ sites, plan: `network: { links: [${entries}] }` });
    const msFrom = (name: string) =>
      network.links.distance(siteNamed(network, name), siteNamed(network, 'w1')).roundTripMs.mid;
    assert.deepEqual([msFrom('e1'), msFrom('e2')], [20, 25]);
  });
});
