import { strict as assert } from 'node:assert';
import { isIP } from 'node:net';
import fc from 'fast-check';
import { hostProblemOf } from '#core/input/cluster/address';

describe('the problem of a host', () => {
  // biome-ignore format: a table
  for (const [problem, hosts] of [
    [undefined, '10.0.1.0 0.0.0.0 kv14 3par ip-10-0-1-5 10-0-1-5 kv.example.com. 10.0.1.5.nip.io ::1 fd00::a:1 [fd00::1] fe80::1%eth0 ::ffff:10.0.1.5'],
    ['numbers', '10.4.13 15 1. 10.1.1..14 10.1.1.1.14 10.1.1.14-16 10.1.1.14. 10.1.1. 10.1.1.1O 10.1.1.x kv.14'],
    ['zero', '10.1.1.011 010.1.1.1'],
    ['octet', '10.1.1.256'],
    ['colon', 'host: 10.1.1.14: kv:ssh fd00::1::2 fd00:1:2'],
    ['dots', '.kv kv..example'],
    ['port', 'kv:22 [fd00::1]:22'],
  ] as const)
    it(`is ${problem} for ${hosts}`, () => {
      for (const host of hosts.split(' ')) assert.equal(hostProblemOf(host), problem, host);
    });

  it('agrees with Node on texts of numbers', () => {
    const part = fc.constantFrom('', '0', '7', '07', '255', '256');
    const joined = (separator: string, maxLength: number) =>
      fc.array(part, { minLength: 3, maxLength, size: 'max' }).map((parts) => parts.join(separator));
    fc.assert(
      fc.property(fc.oneof(joined('.', 5), joined(':', 9)), (host) => {
        assert.equal(hostProblemOf(host) === undefined, isIP(host) !== 0);
      }),
      { seed: 1, numRuns: 2000 },
    );
  });
});
