import { strict as assert } from 'node:assert';
import { alerts, type InputFile } from '#core/index';
import { size } from '../../../lazy-size/library';
import { sizeScreen } from '../../../present/summaries/size-screen';
import { threeZones } from '../../../three-zones';

const disks = 'hardware: { tikv: { disk: 1 TB } }';

const savedStores: InputFile = {
  path: 'state/store.json',
  text: JSON.stringify({
    count: 3,
    stores: [1, 2, 3].map((id) => ({
      store: {
        id,
        address: `10.0.${id}.11:20160`,
        state_name: 'Up',
        labels: [{ key: 'zone', value: `z${id}` }],
      },
      status: { capacity: '1000GiB', available: '220GiB', used_size: '770GiB' },
    })),
  }),
};

const namesShare = (texts: readonly string[]) => texts.some((text) => /file system.* 5\s%/.test(text));

describe('the share of a disk that the file system reserves', () => {
  // Three stores keep no room for a repair, so their limit is PD's 80 %, less 5 % for ext4 and 1 % for the placeholder file.
  const rows: [plan: string, place: string, saved?: InputFile[], tier?: string][] = [
    [`${disks}\nobserved: { storeUsed: 68 % }`, 'assumption'],
    [`${disks}\nobserved: { storeUsed: 71 % }`, 'first screen'],
    [`${disks}\nobserved: { storeUsed: 780 GB }`, 'first screen', [], ' @all'],
    [`${disks}\nobserved: { storeUsed: 83 % }`, 'assumption'],
    [`${disks}\nworkload: { sizeOnDisk: 2310 GB }`, 'first screen', [], ' @all'],
    ['observed: { storeUsed: 77 % }', 'first screen', [], ' @all'],
    // An estimate is far less exact than five points.
    [`${disks}\nworkload: { data: 1700 GB }`, 'assumption', [], ' @all'],
    [disks, 'assumption'],
    [`${disks}\nobserved: { storeUsed: 77 %, otherFiles: 0 }`, 'nowhere'],
    [`${disks}\nobserved: { storeUsed: 72 %, otherFiles: 50 GB }`, 'nowhere', [], ' @all'],
    [disks, 'nowhere', [savedStores]],
  ];
  for (const [plan, place, saved = [], tier = ''] of rows)
    it(`${place}: ${plan.replace('\n', ', ')}${saved.length > 0 ? ', with saved output' : ''}${tier}`, () => {
      const files = [...threeZones(plan, 1), ...saved];
      const [sized, watched] = [size(files), alerts(files)];
      assert.ok(sized.ok && watched.ok);
      const shown = sizeScreen(sized.result).assumed.map(({ text }) => text);
      assert.deepEqual([shown, sized.result.assumptions, watched.result.assumptions].map(namesShare), [
        place === 'first screen',
        place !== 'nowhere',
        place !== 'nowhere',
      ]);
    });

  for (const [observed, usableGb, more] of [
    ['', 740, [3]],
    // With both measured, TiKV's placeholder file is part of the used space.
    [', otherFiles: 0', 800, []],
    // The measured files replace the assumption, and do not come on top of it.
    [', otherFiles: 10 GB', 790, []],
  ] as const)
    it(`leaves ${usableGb} GB of each disk with storeUsed: 770 GB${observed}`, () => {
      const sized = size(threeZones(`${disks}\nobserved: { storeUsed: 770 GB${observed} }`, 1));
      assert.ok(sized.ok);
      const { holds, additions } = sized.result;
      assert.deepEqual(
        [Math.round((holds.usedBytes ?? 0) / 3e9), additions.map((one) => one.more)],
        [usableGb, more],
      );
    });
});
