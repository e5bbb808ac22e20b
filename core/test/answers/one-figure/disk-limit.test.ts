import { strict as assert } from 'node:assert';
import { alerts, overview } from '#core/index';
import { size } from '../../lazy-size/library';
import { threeZones } from '../../three-zones';

describe('the limit of six disks of 2 TB', () => {
  // PD keeps 20 % free, and the placeholder file takes 1 %. Unless the other files are stated, ext4 reserves 5 %.
  const rows = [
    ['the default', '', '', (0.74 * 5) / 6, '74 % × 5/6 = 61 %'],
    ['no reserve', 'otherFiles: 0', '', (0.79 * 5) / 6, '79 % × 5/6 = 65 %', ' @all'],
    ['room for a zone', 'otherFiles: 0', 'rebuild: zone', (0.79 * 4) / 6, '79 % × 4/6 = 52 %', ' @all'],
    ['no room for a repair', 'otherFiles: 0', 'repair: replace', 0.79, 'the limit is 79 %', ' @all'],
    ['other files', 'otherFiles: 200 GB', '', (0.69 * 5) / 6 + 0.1, 'of other files) × 5/6 + 10 % = 67 %'],
    [
      'Regions that run short first',
      'otherFiles: 0, regions: 90000',
      '',
      (0.79 * 5) / 6,
      '× 5/6 = 65 %',
      ' @all',
    ],
  ] as const;
  for (const [title, observed, objectives, limit, sum, tier = ''] of rows)
    it(`is the same in size, overview and alerts with ${title}${tier}`, () => {
      const plan = `workload: { sizeOnDisk: 3 TB }
observed: { ${observed} }
objectives: { ${objectives} }
hardware: { tikv: { disk: 2 TB } }`;
      const files = threeZones(plan, 2);
      const [sized, listed, watched] = [size(files), overview(files), alerts(files)];
      assert.ok(sized.ok && listed.ok && watched.ok);
      const { diskLimit, holds } = sized.result;
      for (const fill of [diskLimit?.fill, holds.fill, listed.result.clusters[0]?.diskLimit])
        assert.ok(Math.abs((fill ?? 0) - limit) < 0.003, `${fill}, not ${limit}`);
      const plain = (text = '') => text.replace(/\s/g, ' ');
      assert.ok(plain(diskLimit?.reason).includes(sum), diskLimit?.reason);
      assert.ok(plain(watched.result.rules[0]?.summary).endsWith(`limit of ${Math.floor(100 * limit)} %`));
    });
});

describe('the reason for the limit, if one zone has the fewest disks', () => {
  const reasonFor = (tikv: readonly number[]) => {
    const stores = tikv.flatMap((count, zone) =>
      Array.from(
        { length: count },
        (_, at) =>
          `  - { host: 10.0.${zone + 1}.${at + 1}, config: { server.labels: { zone: z${zone + 1}, host: h${zone}${at} } } }`,
      ),
    );
    const topology = `server_configs: { pd: { replication.location-labels: [zone, host], replication.isolation-level: zone } }
pd_servers: [{ host: 10.0.9.1 }]
tikv_servers:
${stores.join('\n')}`;
    const answer = size([
      { path: 'a.yaml', text: topology },
      {
        path: 'a.plan.yaml',
        text: `hardware: { tikv: { disk: 2 TB } }\nobjectives: { repair: ${Math.min(...tikv) > 1 ? 'anywhere' : 'replace'} }`,
      },
    ]);
    assert.ok(answer.ok);
    return answer.result.diskLimit?.reason?.replace(/\s/g, ' ').split('for data. ')[1];
  };
  for (const [tikv, reason] of [
    [
      [4, 4, 2],
      'If one store is lost in zone z3, 1 TiKV must hold the data of 2. So the limit is 74 % × 1/2 = 37 %.',
    ],
    [[2, 2, 1], 'That is the limit, and the disks of zone z3 reach it first.'],
  ] as const)
    it(`names the zone once, with ${tikv.join(' + ')} stores`, () => assert.equal(reasonFor(tikv), reason));
});
