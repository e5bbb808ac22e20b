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

describe('the share of a disk that the file system may keep', () => {
  // Three stores keep no room for a repair, so their limit is PD's 80 %, less 1 % for the placeholder file.
  const rows: [string, string, InputFile[]?][] = [
    [`${disks}\nobserved: { storeUsed: 73 % }`, 'assumption'],
    [`${disks}\nobserved: { storeUsed: 76 % }`, 'first screen'],
    [`${disks}\nobserved: { storeUsed: 830 GB }`, 'first screen'],
    [`${disks}\nobserved: { storeUsed: 88 % }`, 'assumption'],
    [`${disks}\nworkload: { sizeOnDisk: 2310 GB }`, 'first screen'],
    ['observed: { storeUsed: 77 % }', 'first screen'],
    // An estimate is far less exact than five points.
    [`${disks}\nworkload: { data: 1700 GB }`, 'assumption'],
    [disks, 'assumption'],
    [`${disks}\nobserved: { storeUsed: 77 %, otherFiles: 0 }`, 'nowhere'],
    [`${disks}\nobserved: { storeUsed: 72 %, otherFiles: 50 GB }`, 'nowhere'],
    [disks, 'nowhere', [savedStores]],
  ];
  for (const [plan, place, saved = []] of rows)
    it(`${place}: ${plan.replace('\n', ', ')}${saved.length > 0 ? ', with saved output' : ''}`, () => {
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

  it('is not taken from the limit, which stays 80 % less 1 % for the placeholder file', () => {
    const sized = size(threeZones(`${disks}\nobserved: { storeUsed: 77 % }`, 1));
    assert.ok(sized.ok);
    assert.deepEqual([sized.result.holds.usedBytes, sized.result.additions], [3 * 790e9, []]);
  });
});
