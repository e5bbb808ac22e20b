import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import { type Outcome, simulate, why } from '#core/index';
import { storeDisks } from '#core/model/disks/account/store-disks';
import { dataAmount } from '#core/model/sizing/data-unit';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { zoned } from '../../cluster-of';
import { describedIn } from '../../generate/reshape/clusters';
import { size } from '../../lazy-size/library';

const gib = 2 ** 30;

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok);
  return answer.result;
}

function filesOf(perZone: number, plan: string): InputFile[] {
  return [
    { path: 'topology.yaml', text: zoned(3, perZone) },
    { path: 'topology.plan.yaml', text: `version: v8.5.1\n${plan}\n` },
  ];
}

/** Adds a dump with equal Regions. Each row has the GiB of a store, of other files, and of the disk (2,000 by default). */
function withDump(
  files: readonly InputFile[],
  rows: readonly (readonly [number, number, number?])[],
): InputFile[] {
  const stores = describedIn(files).stores.map(({ node, store }, at) => {
    const [used = 0, other = 0, size = 2000] = rows[at % rows.length] ?? [];
    return {
      store: { id: at + 1, address: node.id, state_name: 'Up', labels: store.labels },
      status: {
        capacity: `${size}GiB`,
        available: `${size - used - other}GiB`,
        used_size: `${used}GiB`,
        region_count: 3000,
        region_size: 700_000,
      },
    };
  });
  const text = JSON.stringify({ count: stores.length, stores });
  return [...files, { path: 'state/store.json', text, state: true }];
}

const tikvBudgets = (files: readonly InputFile[]) =>
  resultOf(size(files)).budgetsToday.filter(
    ({ resource, components }) => resource === 'disk' && components.includes('tikv'),
  );

/** Returns the used bytes of the TiKV disks as each command has them, in ascending order. */
function fillsIn(files: readonly InputFile[]) {
  const ascending = (bytes: number[]) => bytes.sort((a, b) => a - b);
  const simulated = (request: { fail: string } | { writes: true }) =>
    resultOf(simulate(files, { untilMs: 1000, ...request })).stores.map(
      ({ before, otherBytes = 0 }) => before.usedBytes + otherBytes,
    );
  const ids = [...storeDisks(describedIn(files)).keys()];
  return {
    size: ascending(
      tikvBudgets(files).flatMap(({ count, parts }) =>
        Array<number>(count).fill(
          sum(parts.map(({ name, bytes }) => (name === 'repair' || name === 'reserve' ? 0 : bytes.mid))),
        ),
      ),
    ),
    simulate: ascending(simulated({ fail: `store=${ids[0]}` })),
    writes: ascending(simulated({ writes: true })),
    why: ascending(
      ids.map((store) => {
        const {
          capacityBytes = 0,
          availableBytes = 0,
          reservedBytes = 0,
          diskParts = [],
        } = resultOf(why(files, { store })).store ?? {};
        const usedBytes = capacityBytes - availableBytes - reservedBytes;
        assert.ok(Math.abs(sum(diskParts.map(({ bytes }) => bytes)) - usedBytes) < gib);
        return usedBytes;
      }),
    ),
  };
}

describe('the account of a disk', () => {
  const growth = 'growth: 1 GB/day';
  const disk = 'hardware: { tikv: { disk: 2000 GiB } }';
  const drawn = fc.record({
    perZone: fc.integer({ min: 1, max: 2 }),
    used: fc.integer({ min: 25, max: 700 }),
    rows: fc.array(
      fc.tuple(
        fc.integer({ min: 25, max: 1200 }),
        fc.constantFrom(0, 20, 150),
        fc.constantFrom(1500, 2000, 3000),
      ),
      {
        minLength: 1,
      },
    ),
  });
  // The last column is the share of a disk by which `--writes` may differ. If the used space is not measured, it adds
  // the placeholder file of 1 %, which the other commands keep free instead.
  const sources: readonly [string, (one: { used: number }) => string, number][] = [
    ['an amount of data', ({ used }) => `workload: { data: ${used} GiB, ${growth} }\n${disk}`, 0.016],
    ['a size on disk', ({ used }) => `workload: { sizeOnDisk: ${3 * used} GiB, ${growth} }\n${disk}`, 0.016],
    [
      'a measurement',
      ({ used }) => `workload: { data: 10 GiB, ${growth} }\nobserved: { storeUsed: ${used} GiB }\n${disk}`,
      0.005,
    ],
    ['a dump', () => `workload: { ${growth} }`, 0.005],
  ];
  for (const [source, planOf, withWrites] of sources)
    it(`is the same in size, simulate and why, from ${source}`, () => {
      fc.assert(
        fc.property(drawn, (one) => {
          const planned = filesOf(one.perZone, planOf(one));
          const files = source === 'a dump' ? withDump(planned, one.rows) : planned;
          const account = [...storeDisks(describedIn(files)).values()]
            .map(({ ownBytes, otherBytes }) => ownBytes + otherBytes)
            .sort((a, b) => a - b);
          for (const [command, fills] of Object.entries(fillsIn(files))) {
            const allowed = (command === 'writes' ? withWrites : 0.005) * 2000 * gib;
            assert.equal(fills.length, account.length);
            for (const [at, bytes] of fills.entries())
              assert.ok(
                Math.abs(bytes - (account[at] ?? 0)) <= allowed,
                `${command}: ${fills}, not ${account}`,
              );
          }
        }),
        {
          ...costlyRuns(30, 2),
          examples: [
            [
              {
                perZone: 2,
                used: 700,
                rows: [
                  [1040, 150, 1500],
                  [25, 0, 3000],
                ],
              },
            ],
          ],
        },
      );
    }).timeout(0);

  // The file has a fifth of the larger of storage.reserve-space and 5 % of the disk.
  for (const [setting, used, placeholder] of [
    ['5GiB', 24, 20],
    ['500GiB', 124, 100],
    ['0MiB', 24, 0],
    ['5GiB', 15, 0],
  ] as const)
    it(`has a placeholder file of ${placeholder} in ${used} GiB, with a reserve of ${setting}`, () => {
      const files = filesOf(
        1,
        `workload: { data: 4 GiB }\nobserved: { storeUsed: ${used} GiB }\n${disk}`,
      ).map((file) => ({
        ...file,
        text: file.text.replace(/^server_configs:\n/m, `$&  tikv: { storage.reserve-space: ${setting} }\n`),
      }));
      const gibOf = (part: string) =>
        (tikvBudgets(files)[0]?.parts.find(({ name }) => name === part)?.bytes.mid ?? 0) / gib;
      const [account] = storeDisks(describedIn(files)).values();
      assert.deepEqual([gibOf('data'), gibOf('placeholder')], [used - placeholder, placeholder]);
      assert.deepEqual(
        [account?.dataBytes, account?.placeholderBytes],
        [(used - placeholder) * gib, placeholder * gib],
      );
    });

  it('lets no failure and no later month empty a store that compresses worse', () => {
    const rows = [[1400, 0], ...Array<[number, number]>(11).fill([600, 0])] as const;
    const { curve, budgets } = resultOf(size(withDump(filesOf(4, ''), rows)));
    // It may take a third of a neighbour's 667 GiB, but PD stops at 80 %.
    assert.equal(curve?.points[0]?.use.mid.toFixed(3), '0.800');
    const data = budgets.flatMap(({ parts }) =>
      parts.flatMap(({ name, bytes }) => (name === 'data' ? bytes.mid : [])),
    );
    assert.equal(Math.max(...data), (1400 - 20) * gib);
  });

  // 3 GiB a day before compression are 3 × 3 replicas × 0.444 = 4 GiB on disk, or 1,460 GiB a year.
  for (const used of [30, 600])
    it(`grows ${used} GiB on disk by the same bytes, with and without a dump`, () => {
      const plan = `workload: { sizeOnDisk: ${3 * used} GiB, growth: 3 GiB/day }\n${disk}`;
      const measured = filesOf(1, `${plan}\nobserved: { storeUsed: ${used} GiB }`);
      for (const files of [filesOf(1, plan), measured, withDump(measured, [[used, 0]])]) {
        const added = (resultOf(size(files)).storageGrowth - 1) * 3 * used;
        assert.ok(Math.abs(added - 1460) < 15, String(added));
      }
    });

  it('shows the data of a dump on disk, where the placeholder files do not grow', () => {
    const { dataUnit } = resultOf(size(withDump(filesOf(1, ''), [[220, 0]])));
    const shown = (times: number) =>
      render(dataAmount(times * 700_000 * 2 ** 20, { ...dataUnit, family: 'binary' }), 'en');
    assert.deepEqual([shown(1), shown(1.5)], ['660 GiB on disk', '960 GiB on disk']);
  });

  it('calls no disk too small because its store alone is over the limit', () => {
    const rows = [[1700, 0], ...Array<[number, number]>(11).fill([600, 0])] as const;
    const { curve, budgets } = resultOf(size(withDump(filesOf(4, ''), rows)));
    assert.equal(curve?.month, 0);
    assert.ok(budgets.every(({ status }) => status !== 'failed'));
  });

  it('keeps less room for copies on a disk that has other files', () => {
    const { budgets } = resultOf(
      size(
        withDump(filesOf(4, ''), [
          [1000, 400],
          [1000, 0],
        ]),
      ),
    );
    const disks = budgets.filter(
      ({ resource, components }) => resource === 'disk' && components.includes('tikv'),
    );
    const copies = (hasOther: boolean) =>
      Math.max(
        ...disks
          .filter(({ parts }) => parts.some(({ name }) => name === 'other') === hasOther)
          .map(({ parts }) =>
            sum(parts.map(({ name, bytes }) => (name === 'data' || name === 'repair' ? bytes.mid : 0))),
          ),
      );
    assert.ok(copies(true) < copies(false));
  });

  // With nine stores, two must hold a zone's 2,080 GiB. That is 52 % of each disk, but 92 % with the other files.
  it('counts the other files in the remedy as in the order', () => {
    const { needs, remedies } = resultOf(
      size(withDump(filesOf(2, 'objectives: { repair: in-place }'), [[1040, 800]])),
    );
    const count = needs.find(({ component }) => component === 'tikv')?.count.mid ?? 0;
    assert.ok(count > 9);
    assert.deepEqual(remedies.find(({ kind }) => kind === 'nodes')?.changes, [{ key: 'tikv', value: count }]);
  });

  for (const [share, code] of [
    [95, 'disk-full'],
    [85, 'low-space'],
    [60, undefined],
  ] as const)
    it(`reports ${code ?? 'nothing'} for ${share} % on disks of unknown size`, () => {
      const files = filesOf(1, `observed: { storeUsed: ${share} % }`);
      const { verdict, overall } = resultOf(why(files));
      assert.equal(overall?.obstacles.find(({ sentence }) => sentence.includes('storeUsed'))?.code, code);
      assert.equal(verdict.sentence.includes('storeUsed'), code !== undefined);
      assert.equal(resultOf(size(files)).outcome.status === 'failed', code !== undefined);
    });
});
