import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { WhatIf } from '#core/commands/what-if/what-if';
import { parseEdit } from '#core/generate/reshape/cluster-edit';
import { edited, filesOf, opened, spread, threeZones, tryEdits } from './clusters';

// Each zone has one TiKV in the rack r0 and one in r1.
const files = filesOf({ ...threeZones, levels: ['zone', 'rack', 'host'] });

function refusalOf(edit: string): string {
  const after = tryEdits(files, [edit]);
  return after.ok ? 'accepted' : render(after.problem, 'en');
}

describe('a typed edit', () => {
  // `_` stands for each separator in turn.
  for (const [typed, plain] of [
    ['remove machine=a_machine=b_', 'remove machine=a machine=b'],
    ['replace machine=a_machine=b_count=6_disk=3 TB', 'replace machine=a machine=b count=6 disk=3TB'],
    ['move machine=a_machine=b zone=z1_rack=r2', 'move machine=a,machine=b zone=z1/rack=r2'],
    ['place tikv_pd zone=a_b_rack=r1_r2', 'place tikv,pd zone=a,b rack=r1,r2'],
    ['add 2 tikv_zone=z1_rack=r2', 'add 2 tikv zone=z1 rack=r2'],
    ['leaders region=a_zone=b', 'leaders region=a zone=b'],
    ['layout two-cities_far=z3', 'layout two-cities far=z3'],
    ['tiflash-s3 bucket=b_endpoint=http://s3_write=3', 'tiflash-s3 bucket=b endpoint=http://s3 write=3'],
    ['remove zone=z1 rack=r1 zone=z2 rack=r0', 'remove zone=z1/rack=r1,zone=z2/rack=r0'],
    ['replace zone=z1 rack=r1 disk=1,500 GB', 'replace zone=z1/rack=r1 disk=1500GB'],
  ] as const)
    it(`reads ${typed} as ${plain}`, () => {
      assert.ok(parseEdit(plain).ok);
      for (const separator of [',', ', ', ' , ', '; ', '，', '、'])
        assert.deepEqual(parseEdit(typed.replaceAll('_', separator)), parseEdit(plain), separator);
    });

  for (const [edit, stores] of [
    ['remove zone=z1 rack=r1', 'z1:1 z2:2 z3:2'],
    ['remove rack=r1 zone=z1', 'z1:1 z2:2 z3:2'],
    ['remove 10.0.1.1 machine=10.0.1.1', 'z1:1 z2:2 z3:2'],
    ['rename ZONE=Z1 fra1', 'fra1:2 z2:2 z3:2'],
  ] as const)
    it(`leaves ${stores} after ${edit}`, () => assert.equal(spread(edited(files, edit), 'tikv'), stores));

  for (const [edit, problem] of [
    ['remove zone=z1, rack=r1', /in common/],
    ['remove zone=z1 machine=10.0.1.1', /in common/],
    ['replace tikv,zone=z1', /in common/],
    ['replace tikv zone=z1', /Write it as/],
    ['remove zone=z1 rack=r9', /no rack “r9”/],
    ['remove zone=z1 rack=r0 rack=r1', /unclear/],
    ['remove zone=z1 zone=z2 rack=r1', /unclear/],
    ['move zone=z1 rack=r1 zone=z2', /unclear/],
    ['place zone=z1 rack=r1 zone=z2', /unclear/],
    ['add tikv 3', /`add 3 tikv`.*`zone=3`/],
    ['add tikv zone=z1 zone=z2', /only one zone/],
  ] as const)
    it(`refuses ${edit}`, () => assert.match(refusalOf(edit), problem));

  const s3 = 'tiflash-s3 bucket=b endpoint=http://s3';
  const { workspace, cluster } = opened(files);
  const trial = new WhatIf(workspace, cluster, { language: 'en', today: '2026-01-01' });
  for (const edit of [
    `${s3} secret_access_key=hunter2`,
    `${s3},access_key_id = hunter2`,
    `${s3} ak=hunter2 sk=hunter2`,
    `${s3} hunter2/hunter2=`,
    'tiflash-s3 bucket=b endpoint=http://me:hunter2@s3',
    'tiflash_s3 --secret-access-key hunter2',
    'set storage.s3.secret_access_key=hunter2',
    'add password=hunter2',
    'remove token=hunter2',
  ])
    it(`is refused without its secret: ${edit}`, () => {
      const listed = toEnd(trial.listing({ edits: [edit] }));
      const { title = '', problem = '' } = (listed.ok && listed.result.parts[0]) || {};
      assert.match(refusalOf(edit), /[*•]{3}/);
      assert.doesNotMatch(refusalOf(edit) + render(title, 'en') + render(problem, 'en'), /hunter2/);
    });
});
