import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { networkAssumptionsOf } from '#core/model/network/assumptions';
import { type Sited, sitedNetwork } from './sited';

const sites = ['east/z1', 'east/z2', 'west/z3'];
const rules = [
  ['voter', 2, 'z1', 'z2'],
  ['follower', 1, 'z3'],
] as const;

describe('the assumptions of the network', () => {
  // biome-ignore format: a table
  const rows: readonly (readonly [title: string, Sited, said: RegExp, unsaid: RegExp])[] = [
    ['of one site name only its round trip', { sites: ['z1'] }, /two machines .* 0\.2 ms/, /PD|application/],
    ['name a default round trip, and no stated one', { sites, plan: 'network: { zone: 2 ms }' }, /regions .* 30 ms/, /between zones/],
    ['name a known leader of PD', { sites, rules, pdLeader: 'z3' }, /leader is in z3/, /leader_priority/],
    ['name the stated application', { sites, plan: 'workload: { zone: z2 }' }, /uses the TiDB in z2/, /all TiDB/],
    // 1.5 timestamps of 30 ms, two trips of 0.6 ms to the leader, and 1 ms to the majority.
    ['say what a far leader of PD would cost', { sites, rules }, /leader_priority.*\n.*in z3, a write would wait 47 ms/, /Any PD/],
  ];
  for (const [title, sited, said, unsaid] of rows)
    it(title, () => {
      const text = networkAssumptionsOf(sitedNetwork(sited))
        .map((one) => render(one, 'en'))
        .join('\n');
      assert.match(text, said);
      assert.doesNotMatch(text, unsaid);
    });
});
