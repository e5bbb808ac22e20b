import { strict as assert } from 'node:assert';
import { writeEffectOn } from '#core/editor/outcomes/write-marks';
import type { SimulateResult } from '#core/model/results/results';
import type { SimulatedStore } from '#core/model/results/simulation/store-result';
import { screenOf } from '../../answers/simulate/screen';
import { dayMs, failedResult, hourMs, writtenResult } from './written';

const anHour = [{}, { tMs: hourMs }];
const hot = { table: 'orders', store: 'a:20160' };

function figuresOf(result: SimulateResult): string[] {
  const { figures } = screenOf(result, 'all');
  return figures.map(({ label, text, note, status }) =>
    [label, text, note, status].filter(Boolean).join(' | '),
  );
}

describe('the summary of a simulation with writes', () => {
  it('omits the downtime, the repair and the Regions if they do not apply', () => {
    assert.deepEqual(figuresOf(writtenResult(anHour)), [
      'Writes accepted | all 36 GB, at up to 10 MB/s',
      'Busiest store | takes 25 % of the writes',
      'Fullest disk | stays 10 % full',
    ]);
  });

  const cases: [result: () => SimulateResult, figure: string][] = [
    [
      () => writtenResult(anHour, { acceptedBytes: 9e9, limit: 'hot-region' }),
      'Writes accepted | 25 % | 9 GB of 36 GB | warning',
    ],
    [
      () => writtenResult([{ hottest: 1 }, { tMs: hourMs / 3 }, { tMs: hourMs }], { hot }),
      'Busiest store | takes 50 % of the writes | an even share would be 25 % | warning',
    ],
    [
      () => writtenResult(anHour, { lowSpaceMs: 41 * dayMs, fullMs: 146 * dayMs }),
      'Fullest disk | full after 4.8 months | low on space after 41 days | failed',
    ],
    [
      () => writtenResult([{ fullest: 0.85 }, { tMs: hourMs, fullest: 0.9 }], { lowSpaceMs: 0 }),
      'Fullest disk | goes from 85 % to 90 % full | low on space from the start | warning',
    ],
    [
      () => ({ ...writtenResult([{}, { tMs: hourMs, regions: 1200 }]), splits: 230, merges: 30 }),
      'Regions | 1,000 at the start, and 1,200 at the end | 230 splits and 30 merges',
    ],
  ];
  for (const [result, figure] of cases)
    it(figure, () => assert.ok(figuresOf(result()).includes(figure), figuresOf(result()).join('\n')));

  it('names what limits the writes', () => {
    const { reason } = screenOf(writtenResult(anHour, { acceptedBytes: 9e9, limit: 'hot-region' }));
    assert.match(reason[0]?.text ?? '', /hot Region/);
  });

  it('keeps a full disk among the four figures of a failure, and leaves the others to --all', () => {
    const catchUp = { byLog: 90, bySnapshot: 10, endsMs: hourMs };
    const stores = failedResult().stores.map((store, at) => (at === 3 ? { ...store, catchUp } : store));
    const { series = [], writes } = writtenResult(anHour, { lowSpaceMs: 0, fullMs: hourMs });
    assert.ok(writes !== undefined);
    const result = { ...failedResult(), stores, series, writes };
    const { figures, why } = screenOf(result);
    assert.deepEqual(
      figures.map(({ label }) => label),
      ['Downtime', 'Writes accepted', 'Repair', 'Fullest disk', 'Load'],
    );
    assert.ok(figuresOf(result).includes('Catch-up | done after 1 h'));
    assert.match(
      why.find(({ id }) => id === 'catch-up')?.text ?? '',
      /^90 Regions .* Raft log, and 10 need a snapshot/,
    );
  });
});

describe('what writes leave on the line of a store', () => {
  const cases: [own: Partial<SimulatedStore>, isHot: boolean, text: string | undefined][] = [
    [{}, false, undefined],
    [{}, true, '▲ hot · up to 100 % of the writes'],
    [{ fullAtMs: 30 * dayMs }, false, '▲ low space in 30 days'],
    [
      { fullAtMs: 30 * dayMs, refusesAtMs: 41 * dayMs },
      true,
      '✕ full in 41 days · hot · up to 100 % of the writes',
    ],
  ];
  for (const [own, isHot, text] of cases) {
    it(text ?? 'nothing where it stays as it was', () => {
      const result = writtenResult([{ leads: [1, 0, 0, 0] }, { tMs: hourMs }], isHot ? { hot } : {});
      const stores = result.stores.map((store) => ({ ...store, ...own }));
      assert.equal(stores[0] && writeEffectOn({ ...result, stores }, stores[0], 'en')?.text, text);
    });
  }
});
