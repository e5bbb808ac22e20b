import { strict as assert } from 'node:assert';
import { copiesUnder, mainRulesOf } from '#core/model/description/placement/main-rules';
import { describedIn, edited, filesOf, threeZones } from './clusters';

const today = filesOf({ ...threeZones, isExplicit: true }).map(({ path, text }) => ({
  path,
  text: text.replace('global:\n', 'global:\n  enable_tls: true\n'),
}));

describe('leaders.sh', () => {
  // A workspace does not read the script of an earlier edit.
  const deployed = () => edited(today, 'leaders zone=z1').filter(({ path }) => path !== 'leaders.sh');
  for (const [name, written] of Object.entries({
    'one edit': () => edited(today, 'leaders zone=z2'),
    'two edits': () => edited(today, 'leaders zone=z1', 'leaders zone=z2'),
    'an edit of deployed rules': () => edited(deployed(), 'leaders zone=z2'),
  }))
    it(`uses TLS, deletes old rules and names the members after ${name}`, () =>
      assert.match(
        written().find(({ path }) => path === 'leaders.sh')?.text ?? '',
        /https:.*--cacert.*"id":"far"}.*priority pd-1 0.*priority pd-2 5.*priority pd-3 0/s,
      ));
});

describe('leaders.json', () => {
  for (const copies of [1, 3, 5])
    it(`places exactly ${copies} of each Region`, () => {
      const { rules } = describedIn(edited(today, 'leaders zone=z1', `replicas ${copies}`));
      assert.equal(copiesUnder(mainRulesOf(rules)), copies);
    });
});
