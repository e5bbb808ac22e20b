import { strict as assert } from 'node:assert';
import { analyse } from '#core/check/analyse';
import { survive } from '#core/commands/survive';
import { edited } from '../check/harm';
import { filesOf } from '../model/capacity/clusters';

function judged(tikv: readonly number[], sql: string) {
  const files = filesOf({ tikv, sql }, 'objectives: { survive: zone }');
  const answer = survive(files, { language: 'en' });
  assert.ok(answer.ok);
  return {
    keepsQuorums: answer.result.outcome.conditions.find(({ what }) => what === 'quorums')?.status === 'ok',
    findings: analyse(files, { language: 'en' }).allFindings.filter(
      ({ code }) => code === 'policies/follower-beside-leader',
    ),
  };
}

describe('a policy that pins its leader to z1', () => {
  // The checker and balance-region of PD v8.5.0 left up to 2 of 601 Regions with a majority in z1 for stores in zones
  // of 2, 2, 2, and 119 for 4, 3, 3. With the fix, they left none. The other rows follow from counting.
  for (const [tikv, followers, isRisky, tag = ''] of [
    [[2, 2, 2], 'FOLLOWERS=2', true],
    [[4, 3, 3], 'FOLLOWERS=2', true, ' @all'],
    [[3, 3, 3], 'FOLLOWERS=4', true, ' @all'],
    [[1, 2, 2], 'FOLLOWERS=2', false],
    [[2, 2, 2], 'FOLLOWERS=4', false, ' @all'],
    [[2, 2, 2], 'FOLLOWER_CONSTRAINTS="{+zone=z2: 1, +zone=z3: 1}"', false],
  ] as const)
    it(`with ${followers} in zones of ${tikv} gets a ✓ ${isRisky ? 'only after the fix' : 'as it is'}${tag}`, () => {
      const sql = `CREATE PLACEMENT POLICY p LEADER_CONSTRAINTS="[+zone=z1]" ${followers} SURVIVAL_PREFERENCES="[zone, host]";
ALTER TABLE t PLACEMENT POLICY=p;`;
      const { keepsQuorums, findings } = judged(tikv, sql);
      assert.deepEqual([keepsQuorums, findings.length], isRisky ? [false, 1] : [true, 0]);
      for (const { fixes } of findings)
        assert.deepEqual(
          judged(tikv, edited([{ path: 'policies.sql', text: sql }], fixes?.[0]?.edits ?? [])[0]?.text ?? ''),
          {
            keepsQuorums: true,
            findings: [],
          },
        );
    });
});
