import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { size } from '#core/index';
import { edited, filesOf, threeZones, tryEdits } from './clusters';

const withPlan = (plan: string | undefined) => filesOf({ ...threeZones, plan });
const manifest = (tikv: string) => [
  {
    path: 'shop.yaml',
    text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: shop
spec:
  version: v8.5.0
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 10Gi }, config: {} }
  tikv: { baseImage: pingcap/tikv, replicas: 3, requests: { storage: 1Ti }, config: {}${tikv} }
  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {} }
`,
  },
];
const textOf = (files: readonly { text: string }[]) => files.map(({ text }) => text).join('\n');

describe('the edit tiflash', () => {
  for (const [data, total, disk, isPair] of [
    ['50GB', '1 TB', '200 GB', true],
    ['2TB', '4 TB', '[12] TB', true],
    ['60TB', '60 TB', '4 TB', false],
  ] as const)
    it(`gives ${data} the nodes that size asks for`, () => {
      const files = edited(withPlan(`workload: { data: ${total} }\n`), `tiflash data=${data}`);
      assert.match(textOf(files), new RegExp(`tiflash: 2.*cpu: 16.*disk: ${disk}`, 's'));
      const count = new Set(textOf(files).match(/new-tiflash-\d+/g)).size;
      const sized = size(files);
      assert.ok(sized.ok);
      assert.equal(sized.result.needs.find(({ component }) => component === 'tiflash')?.count.mid, count);
      assert.equal(count === 2, isPair);
    });

  // biome-ignore format: a table
  for (const [files, edit, written] of [
    [manifest(', storageClassName: fast'), 'tiflash data=50GB total=1TB', /tiflash:.*cpu: "?16.*storageClassName: fast.*data: 1.?TB/s],
    [manifest(', storageClassName: fast'), 'add 2 tiflash', /tiflash:.*cpu: "?48.*storageClassName: fast/s],
    [manifest(''), 'add 2 tiflash', /^(?!.*storageClassName)/s],
    [withPlan('workload:\n  tables:\n    - { name: a, rows: 1e6, row: 1 kB }\n    - { name: b, rows: 1e6, row: 1 kB }\n'), 'tiflash tables=b', /row: 1 kB }\n.*name: b.*tiflash: 2/],
  ] as const)
    it(`writes ${written} for ${edit}`, () => assert.match(textOf(edited(files, edit)), written));

  for (const [edits, problem] of [
    [['tiflash data=50GB'], /total=2TB/],
    [['tiflash total=1TB'], /Write it as/],
    [['add 2 tiflash', 'tiflash data=50GB total=1TB'], /TiFlash already/],
  ] as const)
    it(`refuses ${edits}`, () => {
      const result = tryEdits(withPlan(undefined), edits);
      assert.match(result.ok ? '' : render(result.problem, 'en'), problem);
    });
});
