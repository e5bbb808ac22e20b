import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { why } from '#core/commands/why';
import { zoned } from '../../cluster-of';
import { withDumps } from '../../dumps';

type Store = readonly [state: string, available: string];

function answer(stores: readonly Store[], version: string) {
  const dump = stores.map(([state, available], at) => ({
    store: { id: at + 1, address: `10.0.${at + 1}.1:20160`, state_name: state },
    status: { capacity: '500GiB', available, used_size: '200GiB', region_count: 900 },
  }));
  const result = why(
    withDumps([
      { path: 'topology.yaml', text: `# regionwise: version=${version}\n${zoned(3, 1)}` },
      { path: 'state/store.json', text: JSON.stringify({ count: dump.length, stores: dump }) },
    ]),
    { language: 'en' },
  );
  return result.ok ? result.result : assert.fail(render(result.problem, 'en'));
}

const [full, down, up]: readonly [Store, Store, Store] = [
  ['Down', '9MiB'],
  ['Down', '250GiB'],
  ['Up', '250GiB'],
];

describe('stores that are down without a quorum', () => {
  const rows: readonly (readonly [string, readonly Store[], grows: number, recovers: boolean, string?])[] = [
    ['all full', [full, full, full], 3, false],
    ['all full, before TiKV kept a reserve', [full, full, full], 3, false, 'v4.0.16'],
    ['two full', [full, ['Disconnected', '0B'], up], 2, false],
    ['two full, beside a full one that still runs', [full, full, ['Up', '1GiB']], 3, false],
    ['one full, and one with space', [full, down, up], 1, true],
    ['none full', [down, down, up], 0, true],
  ];
  for (const [name, stores, grows, recovers, version = 'v8.5.1'] of rows)
    it(`${name}: ${grows} disks grow first, ${recovers ? 'with' : 'without'} a recovery as the last resort`, () => {
      const { next, verdict } = answer(stores, version);
      assert.equal(/\bfull\b/.test(verdict.sentence), grows > 0);
      assert.equal(next[0]?.title.startsWith('Grow') ? next[0].nodes?.length : 0, grows);
      assert.equal(
        next.some(({ title }) => /unsafe recovery|backup/.test(title)),
        recovers,
      );
    });
});
