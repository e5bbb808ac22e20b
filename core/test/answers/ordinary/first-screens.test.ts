import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { simulate } from '#core/index';
import { dataRange } from '#core/model/sizing/data-unit';
import { regionTable } from '#core/present';
import { size } from '../../lazy-size/library';
import { layoutFiles } from './layouts';

function sized(objectives: string, plan: string) {
  const files = layoutFiles({ stores: '2+2+2', objectives }).map((file) =>
    file.path.includes('plan') ? { ...file, text: file.text + plan } : file,
  );
  const answer = size(files);
  assert.ok(answer.ok);
  return answer.result;
}

describe('the first screens of an ordinary cluster', () => {
  // Four disks take the data of six. A lost store alone would fill its neighbour to the limit.
  for (const [used, after] of [
    [42, /one zone is lost today, .* 6[23](\.\d)? %/],
    [45, /one zone is lost today, .* 67(\.\d)? %/],
  ] as const)
    it(`give the fill after the loss that they name, from ${used} %`, () => {
      const { curve } = sized('survive: zone, rebuild: zone', `observed: { storeUsed: ${used} % }\n`);
      assert.match(curve?.sentence ?? '', after);
    });

  for (const [tidbCpu, asksForFiles] of [
    [10, true],
    [90, false],
  ] as const)
    it(`ask for other files only if space is short first, with TiDB at ${tidbCpu} %`, () => {
      const plan = `workload: { growth: 40 %/year }\nobserved: { storeUsed: 60 %, tidbCpu: ${tidbCpu} % }\n`;
      const { diskContents } = sized('survive: zone', plan);
      assert.ok(diskContents);
      assert.equal(diskContents.unseen !== undefined, asksForFiles);
    });

  it('know when the Region with two replicas in one zone does not have them yet', () => {
    const answer = simulate(layoutFiles({ stores: '2+2+2', fill: 0.3 }), { fail: 'zone=z1', regions: true });
    assert.ok(answer.ok);
    const earlyAt = (tMs: number) => regionTable(answer.result, tMs, 'en').rows.map(({ isEarly }) => isEarly);
    assert.deepEqual(earlyAt(60_000), [false, false, true]);
    assert.deepEqual(earlyAt(answer.result.horizonMs), [false, false, false]);
  });

  // Three stores hold 74 % of 50 GiB each. Only the third has a stated size, and the other disks are assumed in TB.
  it('give an amount in one unit', () => {
    const stores =
      '{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3, config: { raftstore.capacity: 50GiB } }';
    const answer = size([
      { path: 'topology.yaml', text: `pd_servers: [{ host: 10.0.1.1 }]\ntikv_servers: [${stores}]\n` },
    ]);
    assert.ok(answer.ok);
    assert.match(answer.result.holds?.fills?.note ?? '', / 111 GiB on disk/);
  });

  for (const [low, text] of [
    [2.1e12, '2.1 to 6.8 TB on disk'],
    [0, 'about 3.4 TB on disk'],
  ] as const)
    it(`print room for ${text}`, () => {
      const unit = { kind: 'sizeOnDisk', factor: 1, family: 'decimal' } as const;
      assert.equal(render(dataRange({ low, mid: 3.4e12, high: 6.8e12 }, unit), 'en'), text);
    });
});
