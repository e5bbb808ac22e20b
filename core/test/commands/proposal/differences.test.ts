import { strict as assert } from 'node:assert';
import { message, verbatim } from '#core/base/messages/message';
import { rendered } from '#core/base/messages/rendered';
import { exactly } from '#core/base/units/quantity';
import { differencesOf, gainsAndDrawbacks } from '#core/commands/compare/differences';
import type { LossHarm } from '#core/commands/compare/harm';
import { compareHeadline, optionVerdict } from '#core/commands/compare/headline';
import { type OptionFigures, unreadFigures } from '#core/commands/compare/option';
import { formatOutcome, type Headline } from '#core/model/results/outcome';
import type { ComparedOption } from '#core/model/results/proposal/compare-result';
import { compareSummary } from '#core/present/summaries/compare/summary';
import { toValue } from '#core/present/summary';

/** Reads losses such as `machine ✓, zone ?, 2 machine ✕`. `✓?` and `✕?` are probable, and `▲` is a warning. */
const lossesOf = (text: string): OptionFigures['losses'] =>
  text.split(', ').map((one) => ({
    level: one.split(' ').at(-2) ?? '',
    count: one.startsWith('2') ? 2 : 1,
    status: one.endsWith('✓')
      ? 'ok'
      : one.endsWith('?')
        ? 'unknown'
        : one.endsWith('▲')
          ? 'warning'
          : 'failed',
    effect: one.endsWith('▲') ? '▲ TiFlash stops' : '',
    ...(/[✓✕]\?$/.test(one) && { likely: one.endsWith('✓?') ? 'ok' : 'failed' }),
  }));

/** Returns those losses with their harms. `✕✕` destroys data. A mark after `/` is that of the data alone. */
function survivalOf(text: string): Pick<OptionFigures, 'losses' | 'harms'> {
  const losses = lossesOf(text.replace(/\/[^,]+/g, ''));
  const suffered = (mark = '?'): LossHarm['cluster'] =>
    mark === '?'
      ? undefined
      : {
          harm: mark === '✕✕' ? 'destroys-data' : mark.startsWith('✕') ? 'stops-service' : undefined,
          isProbable: mark.endsWith('?'),
        };
  const harms = losses.map(({ level, count }, index) => {
    const [whole = '', data = whole.endsWith('?') ? '?' : whole] =
      text.split(', ')[index]?.split(' ').at(-1)?.split('/') ?? [];
    return { level, count, cluster: suffered(whole), quorums: suffered(data) };
  });
  return { losses, harms: { losses: harms } };
}

const listsOf = (before: OptionFigures, after: OptionFigures) =>
  gainsAndDrawbacks(differencesOf(before, after), 'en');

const waiting = (writeMs: number, readMs = 1) => ({ readMs, writeMs });

const { problem: _, ...empty } = unreadFigures(message(verbatim('')), 'en');
const today: OptionFigures = {
  ...empty,
  outcome: { status: 'ok', headline: '' },
  nodes: [{ component: 'tiflash', count: 2, byZone: {} }],
  ...survivalOf('machine ✓, zone ✓, 2 machine ✓'),
  ...{ writeMs: exactly(10), waits: waiting(10), costPerMonth: 1000, untilMonth: 20, until: 'in 20 months' },
};

describe('the gains and drawbacks of an option', () => {
  for (const [before, after, ...expected] of [
    ['machine ✓, zone ✓', 'machine ✓, rack ✓, zone ✓'],
    ['machine ✓, rack ✓, zone ✓', 'machine ✓, zone ✓'],
    ['machine ✓, zone ?', 'machine ✓, zone ✓'],
    ['machine ✓, zone ✓', 'machine ✓, zone ✓, region ✕'],
    ['Pod ✓', 'machine ✓'],
    ['zone ✕', 'zone ?'],
    ['zone ✕', 'zone ✕?'],
    ['zone ✓?', 'zone ✓'],
    ['zone ✕?', 'zone ✓'],
    ['zone ✕', 'zone ✓?', 'probably also survives any one zone'],
    ['zone ✓?', 'zone ✕', 'no longer survives the loss of one zone'],
    ['zone ✓?', 'zone ✕?', 'probably no longer survives the loss of one zone'],
    ['zone ✕', 'zone ▲', 'also survives any one zone (▲ TiFlash stops)'],
    ['machine ✓, zone ✕', 'machine ✓, rack ✓, zone ✕', 'also survives any one rack'],
    [
      'machine ✓, 2 machine ✕',
      'machine ✓, zone ✓, 2 machine ✓',
      'also survives any one zone',
      'also survives any two machines',
    ],
    ['machine ✓, zone ✓', 'machine ✓', 'no longer survives the loss of one zone'],
    ['machine ✓', 'machine ✓, zone ✕✕'],
    ['zone ✕✕', 'zone ✕', 'keeps its data if one zone is lost'],
    ['zone ✕✕', 'zone ?/✓', 'keeps its data if one zone is lost'],
    ['machine ✕/✓', 'machine ✕✕', 'loses data for good if one machine is lost'],
    ['machine ✕/✓', 'machine ✕', 'has data offline if one machine is lost'],
    ['2 machine ✕', '2 machine ✕/✓', 'also survives any two stores'],
    [
      'machine ✓',
      'machine ✓, zone ✓, region ✓',
      'also survives any one region',
      'also survives any one zone',
    ],
    [
      'machine ✓, rack ✓, zone ✓, 2 machine ✕',
      'machine ✕, rack ✕, zone ✕✕, 2 machine ✕✕',
      'loses data for good if one zone is lost',
      'no longer survives the loss of one machine',
      'no longer survives the loss of one rack',
      'loses data for good if two machines are lost',
    ],
  ] as const)
    it(`from ${before} to ${after}`, () => {
      const { gains, drawbacks } = listsOf(
        { ...today, ...survivalOf(before) },
        { ...today, ...survivalOf(after) },
      );
      assert.deepEqual(
        [...gains, ...drawbacks].map(({ text }) => text),
        expected,
      );
    });

  const rows: readonly (readonly [Partial<OptionFigures>, string, hasWay?: false])[] = [
    [
      { costPerMonth: 1099, waits: waiting(8.1), writeMs: exactly(9.1), untilMonth: 22 },
      '✓ B has as many nodes as today, and survives the same failures',
    ],
    [{ costPerMonth: 1100, untilMonth: 23 }, '✓ B lasts 3 months longer, but costs 10 % more'],
    [{ costPerMonth: 2000, waits: waiting(30) }, '✓ B makes a write wait 30 ms instead of 10 ms'],
    [{ waits: waiting(9), writeMs: exactly(5) }, '✓ B writes in 5 ms instead of 10 ms'],
    [{ waits: waiting(4, 9) }, '✓ B cuts a write’s wait from 10 ms to 4 ms, but a read waits 9 ms'],
    [
      { waits: waiting(13), ...survivalOf('machine ✓, zone ✓, region ✓') },
      '✓ B also survives any one region',
    ],
    [{ costPerMonth: 500, nodes: [], untilMonth: 2 }, '✓ B costs 50 % less, but has no TiFlash left'],
    [{ ...survivalOf('machine ✓, zone ✓, 2 machine ✕') }, '▲ B no longer survives the loss of two machines'],
    [{ costPerMonth: 500 }, '▲ B costs 50 % less, but has no safe change plan', false],
    [{ costPerMonth: 2000 }, '▲ B has no safe change plan', false],
    [{ nodes: [] }, '▲ B has no TiFlash left, and has no safe change plan', false],
    [
      { costPerMonth: 2000, untilMonth: 30, outcome: { status: 'unknown', headline: 'Zones are unknown' } },
      '? B lasts 10 months longer. Zones are unknown',
    ],
    [
      { costPerMonth: 2000, outcome: { status: 'warning', headline: 'PD lacks memory' } },
      '▲ B: PD lacks memory',
    ],
    [
      { costPerMonth: 500, ...survivalOf('machine ✓, zone ✕✕') },
      '▲ B loses data for good if one zone is lost',
    ],
    [
      { waits: waiting(30), distantSites: {}, ...survivalOf('machine ✓, zone ✓, region ▲') },
      '✓ B also survives any one region (▲ TiFlash stops), but a write waits 30 ms',
    ],
  ];
  for (const [changed, headline, ok = true] of rows)
    it(`make the headline ${headline}`, () => {
      const optionOf = (figures: OptionFigures) => ({
        ...{ ...figures, name: 'B', added: 0, removed: 0 },
        ...listsOf(today, figures),
        change: { ok, steps: 0, minutes: null, outcome: today.outcome },
      });
      const outcome = compareHeadline(optionOf(today), optionOf({ ...today, ...changed }));
      assert.equal(formatOutcome(rendered<Headline>(outcome, 'en')), headline);
    });
});

describe('an option that shows how far apart today’s machines are', () => {
  it('names the longer wait beside its gain, although that is no drawback', () => {
    const optionOf = (figures: OptionFigures) => ({
      ...{ ...figures, name: 'B', added: 0, removed: 0 },
      ...listsOf(today, figures),
      change: { ok: true, steps: 0, minutes: null, outcome: today.outcome },
    });
    const safer = optionOf({ ...today, ...survivalOf('machine ✓, zone ✓, region ✓') });
    const shown = { ...safer, revealsDistances: true, distantSites: {}, waits: waiting(70) } as const;
    assert.equal(
      formatOutcome(rendered<Headline>(compareHeadline(optionOf(today), shown), 'en')),
      '✓ B also survives any one region, but a write waits 70 ms',
    );
  });
});

describe('an option that no longer survives a zone', () => {
  for (const [machine, decidedBy, expected] of [
    ['✕', 'load', '✕ B: The reason'],
    ['✓', 'load', '✕ B no longer survives the loss of one zone'],
    ['✕', 'quorums', '✕ B no longer survives the loss of one machine'],
  ] as const)
    it(`has the headline ${expected} with machine ${machine}, decided by ${decidedBy}`, () => {
      const optionOf = (text: string, outcome: Headline): ComparedOption => {
        const figures = { ...today, ...survivalOf(text), outcome };
        return {
          ...{ ...figures, name: 'B', added: 0, removed: 0, change: null },
          ...listsOf(today, figures),
          survives: figures.losses.map(({ level, status }) => ({
            level,
            status: status === 'ok' ? status : 'failed',
          })),
        };
      };
      const before = optionOf('machine ✓, zone ✓', today.outcome);
      const after = optionOf(`machine ${machine}, zone ✕`, {
        status: 'failed',
        headline: 'The reason',
        decidedBy,
      });
      assert.equal(formatOutcome(rendered<Headline>(compareHeadline(before, after), 'en')), expected);
      assert.equal(formatOutcome(optionVerdict(before, after, 'B', 'en')), expected);
    });
});

describe('a comparison on a screen', () => {
  const tikv = (count: number) => [{ component: 'tikv', count, byZone: {} }] as const;
  const warned = { outcome: { status: 'warning', headline: 'Add 3 TiKV' } } as const;
  const rows: readonly (readonly [
    both: Partial<ComparedOption>,
    last: Partial<ComparedOption>,
    ...string[],
  ])[] = [
    [{}, {}],
    [{}, { costPerMonth: 1001 }, 'Cost a month|1,000 USD|1,001 USD'],
    [
      {},
      { costPerMonth: 1200, bill: { today: 1100, months: 12 } },
      'Cost a month|1,000 USD|1,100 USD now, 1,200 in 12 months',
    ],
    [{ ...survivalOf('machine ✓, rack ?, zone ✕') }, {}, 'One rack fails||', 'One zone fails||'],
    [{ untilMonth: 0 }, {}, 'Capacity lasts until|too little today|too little today'],
    [{ yearlyOutageMs: 300_000 }, { yearlyOutageMs: 600_000 }, 'Outage in a year|5 min|10 min'],
    [
      { machines: 3, nodes: tikv(3) },
      { machines: 6, nodes: tikv(6), added: 3 },
      'TiKV, TiDB, PD|3, 0, 0|6, 0, 0',
    ],
    [
      { machines: 3, nodes: tikv(3) },
      { machines: 6, nodes: tikv(9), added: 3 },
      'Machines|3|6',
      'TiKV, TiDB, PD|3, 0, 0|9, 0, 0',
    ],
    [{ machines: 3, nodes: tikv(3) }, { added: 1, removed: 1 }, 'Machines|3|3 (1 new, 1 removed)'],
    [{ errors: 2 }, {}, 'Errors in the files|2|2'],
    [{}, { revealsDistances: true }, 'A write takes (p99)|10 ms (assumed distances)|10 ms'],
    [warned, { added: 0 }],
    [{}, warned],
  ];
  for (const [both, last, ...expected] of rows)
    it(`shows ${expected.join(' and ') || `only the headline for ${JSON.stringify(last)}`}`, () => {
      const first = {
        ...today,
        name: 'B',
        added: 0,
        removed: 0,
        gains: [],
        drawbacks: [],
        change: null,
        ...both,
      };
      const options = [first, { ...first, ...last }] as const;
      const outcome = rendered<Headline>(compareHeadline(...options), 'en');
      const { table, notes } = compareSummary({ schema: 'regionwise/compare/1', outcome, options }, 'en', {
        folds: true,
      });
      const others = notes.map((note) => toValue(note).text);
      const folded = others.pop() ?? '';
      const shown = table?.rows.map((row) => row.map((cell) => toValue(cell).text).join('|')) ?? [];
      assert.match(folded, /^--all shows the rest/);
      assert.deepEqual([...shown, ...others], expected);
    });
});
