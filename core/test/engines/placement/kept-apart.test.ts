import { strict as assert } from 'node:assert';
import { randomStream } from '#core/base/random';
import { toEnd } from '#core/base/steps';
import { checkRules } from '#core/engines/placement/checker/rule-checker';
import { takeFirst } from '#core/engines/placement/choice';
import type { PdRule } from '#core/engines/placement/model/rule';
import { profileOf } from '#core/engines/placement/profile';
import { sampling } from '#core/engines/placement/settle/sample';
import { gib, region, rule, store, view } from './builders';

/** Each of three hosts has a store of the type `a` (ids 1 to 3), and one of the type `b` (ids 4 to 6). */
const stores = ['a', 'b'].flatMap((type, at) =>
  [1, 2, 3].map((host) => store(3 * at + host, `host=h${host} type=${type}`)),
);

const oneOn = (id: string, role: PdRule['role'], ...values: string[]) =>
  rule(id, {
    role,
    count: 1,
    locationLabels: ['host'],
    labelConstraints: [{ key: 'type', op: 'in', values }],
  });

const ruleSets = {
  sameStores: [oneOn('1', 'leader', 'a', 'b'), oneOn('2', 'voter', 'a', 'b')],
  sameRole: [oneOn('1', 'voter', 'a'), oneOn('2', 'voter', 'b')],
};

// Source: `fixBetterLocation` of tikv/pd, at the tag of each version.
describe('two peers of different rules on one host', () => {
  // biome-ignore format: a table
  for (const [version, ifSameStores, ifSameRole] of [
    ['v6.5.6', 'stay', 'stay'],
    ['v6.5.7', 'part', 'stay'],
    ['v7.0.0', 'stay', 'stay'],
    ['v7.1.0', 'stay', 'stay'],
    ['v7.1.1', 'part', 'stay'],
    ['v7.2.0', 'stay', 'stay'],
    ['v7.3.0', 'part', 'stay'],
    ['v8.5.6', 'part', 'stay'],
    ['v8.5.7', 'part', 'part'],
  ] as const)
    for (const [name, rules, expected] of [
      ['the same stores', ruleSets.sameStores, ifSameStores],
      ['the same role', ruleSets.sameRole, ifSameRole],
    ] as const)
      it(`${expected} in ${version}, if the rules have ${name}`, () => {
        const cluster = { ...view(stores, rules), profile: profileOf(version) };
        const { operator } = checkRules({ view: cluster, region: region('1* 4'), choose: takeFirst });
        assert.equal(operator?.description, expected === 'part' ? 'move-to-better-location' : undefined);

        const classes = [{ rules, copyBytes: 10 * gib, count: 600 }];
        const [sample] = toEnd(sampling({ view: cluster, classes, dice: randomStream(1, 'sample') }));
        assert.ok(sample);
        const { rows } = sample;
        const together = Array.from({ length: rows.count }, (_, row) => rows.at(row, 0) % 3 === rows.at(row, 1) % 3);
        // By chance, a fifth or a third of the Regions have both peers on one host.
        assert.equal(together.filter(Boolean).length > 60, expected === 'stay');
      });
});
