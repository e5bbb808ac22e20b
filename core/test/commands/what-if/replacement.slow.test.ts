import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { toEnd } from '#core/base/steps';
import type { Wanted } from '#core/generate/what-if/control-definition';
import { differenceIn } from '#core/workspace/proposal/proposal';
import { filesOf, threeZones } from '../../generate/reshape/clusters';
import { whatIfOn } from './tried';

/** Each of three zones has two TiKV. */
const trialWith = (data: string, hardware = 'cpu: 16, memory: 64 GiB, disk: 1 TB') =>
  whatIfOn(
    filesOf({ ...threeZones, plan: `workload: { data: ${data} }\nhardware: { default: { ${hardware} } }\n` }),
  );

describe('new machines instead of resized ones', () => {
  const rows: readonly (readonly [data: string, Wanted, RegExp])[] = [
    ['1 TB', { disk: 3e12, memory: 2 ** 37 }, /^replace tikv memory=128GiB disk=3TB$/],
    [
      '1 TB',
      { disk: 2e12, edits: ['remove machine=10.0.1.1'] },
      /^remove machine=10.0.1.1,replace tikv disk=2TB$/,
    ],
    ['10 TB', { remedy: 'machines' }, /^replace tikv disk=\dTB,add 3 tikv$/],
  ];
  for (const [data, wanted, expected] of rows)
    it(`give the same hardware as ${JSON.stringify(wanted)}, and resize nothing`, () => {
      const trial = trialWith(data);
      const edits = toEnd(trial.replacing(wanted)) ?? [];
      assert.match(edits.join(), expected);
      const [resized, replaced] = [wanted, { edits }].map((one) => {
        const listed = toEnd(trial.listing(one));
        assert.ok(listed.ok);
        const { proposal } = listed.result;
        assert.equal(differenceIn(proposal).hardware.length > 0, one === wanted);
        return proposal.cluster.instances.map(({ role, resources }) => [
          role,
          resources.diskBytes?.value,
          resources.machineMemoryBytes?.value,
        ]);
      });
      assert.deepEqual(replaced, resized);
    });

  it('are not offered for a size that was unknown, or beside an edit that does not fit', () => {
    assert.equal(toEnd(trialWith('1 TB', 'cpu: 16').replacing({ disk: 2e12 })), undefined);
    assert.equal(toEnd(trialWith('1 TB').replacing({ disk: 2e12, edits: ['remove zone=z9'] })), undefined);
  });

  it('are not offered for volumes, which are said to grow', () => {
    const path = 'samples/kubernetes/tidb-cluster.yaml';
    const trial = whatIfOn([{ path, text: readFileSync(path, 'utf8') }]);
    const compared = toEnd(trial.comparing({ disk: 2 ** 42 }));
    assert.match((compared.ok && compared.result.inPlace) || '', /volumes.* in place/);
    assert.equal(toEnd(trial.replacing({ disk: 2 ** 42 })), undefined);
  });
});

describe('the controls after the edits of a proposal', () => {
  const rows: readonly (readonly [Wanted, ...string[]])[] = [
    [{ edits: ['remove 3 tikv', 'add 1 tidb'] }, 'tikv 3', 'tidb 4'],
    [{ tikv: 9, edits: ['remove 3 tikv'] }, 'tikv 6'],
    [{ data: 2e12, growth: 0.3, disk: 2e12, edits: ['add 2 pd'] }],
    [{ edits: ['replace tikv count=3 disk=4TB'] }, 'tikv 3 fixed', 'disk 4 TB fixed'],
    [{ edits: ['replace machine=10.0.1.1 disk=2TB'] }, 'disk 1 TB–2 TB'],
  ];
  for (const [wanted, ...expected] of rows)
    it(`show [${expected}] for ${JSON.stringify(wanted)}`, () => {
      const shown = toEnd(trialWith('1 TB').controlsAfter(wanted)).flatMap(({ key, editedText, refusal }) =>
        editedText ? `${key} ${editedText}${refusal ? ' fixed' : ''}` : [],
      );
      assert.deepEqual(shown, expected);
    });
});
