import { strict as assert } from 'node:assert';
import { followedRequestOf } from '#core/present/picture/followed';
import { sitedNetwork } from '../../model/network/sited';

const plan = `workload: { zone: east }
network:
  links:
    - { between: [east, west], roundTrip: 30 ms }
    - { between: [east, north], roundTrip: 10 ms }
    - { between: [north, west], roundTrip: 36 ms }`;

describe('a followed request', () => {
  const toWest = ['east → PD’s leader in north 15', 'east → its leader in west 30'];
  const slowestWrite = [...toWest, 'east → its leader in west 30', 'west → a replica in east 30'];
  // PD's leader is in north, and a timestamp takes 1.5 round trips.
  // biome-ignore format: a table
  for (const [name, wanted, hops] of [
    ['is the slowest write of the application at first', {}, slowestWrite],
    ['ignores a site that is gone', { kind: 'x', origin: 'south', leader: 'south' }, slowestWrite],
    ['may be a read', { kind: 'read' }, toWest],
    ['may start elsewhere', { kind: 'point', origin: 'west', leader: 'north' }, ['west → its leader in north 36']],
  ] as const)
    it(name, () => {
      const network = sitedNetwork({ sites: ['east', 'north', 'west'], plan, pdLeader: 'north' });
      const followed = followedRequestOf(network, wanted, 'en');
      assert.deepEqual(followed?.hops.map(({ way, ms }) => `${way} ${Math.round(ms)}`), hops);
    });

  it('names each site at which PD’s leader may be', () => {
    const followed = followedRequestOf(sitedNetwork({ sites: ['east', 'north', 'west'], plan }), {}, 'en');
    assert.match(followed?.hops[0]?.way ?? '', /^east → PD’s leader in east, north,? or west$/);
  });

  it('does not exist with one site', () => {
    assert.equal(followedRequestOf(sitedNetwork({ sites: ['east'] }), {}, 'en'), undefined);
  });
});
