import { strict as assert } from 'node:assert';
import { message, verbatim } from '#core/base/messages/message';
import { rendered } from '#core/base/messages/rendered';
import { exactly } from '#core/base/units/quantity';
import { differencesOf } from '#core/commands/compare/differences';
import { compareHeadline, optionVerdict } from '#core/commands/compare/headline';
import { type OptionFigures, unreadFigures } from '#core/commands/compare/option';
import { formatOutcome, type Headline } from '#core/model/results/outcome';
import type { ComparedOption } from '#core/model/results/proposal/compare-result';
import { compareSummary } from '#core/present/summaries/compare';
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

const { problem: _, ...empty } = unreadFigures(message(verbatim('')), 'en');
const today: OptionFigures = {
  ...empty,
  outcome: { status: 'ok', headline: '' },
  nodes: [{ component: 'tiflash', count: 2, byZone: {} }],
  losses: lossesOf('machine ✓, zone ✓, 2 machine ✓'),
  ...{ writeMs: exactly(10), costPerMonth: 1000, untilMonth: 20, until: 'in 20 months' },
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
  ] as const)
    it(`from ${before} to ${after}`, () => {
      const { gains, drawbacks } = differencesOf(
        { ...today, losses: lossesOf(before) },
        { ...today, losses: lossesOf(after) },
        'en',
      );
      assert.deepEqual(
        [...gains, ...drawbacks].map(({ text }) => text),
        expected,
      );
    });

  const rows: readonly (readonly [Partial<OptionFigures>, string, hasWay?: false])[] = [
    [
      { costPerMonth: 1099, writeMs: exactly(9.1), untilMonth: 22 },
      '✓ B has as many nodes as today, and survives the same failures',
    ],
    [{ costPerMonth: 1100, untilMonth: 23 }, '✓ B lasts 3 months longer, but costs 10 % more'],
    [{ costPerMonth: 2000, writeMs: exactly(30) }, '✓ B writes in 30 ms instead of 10 ms'],
    [{ costPerMonth: 500, nodes: [], untilMonth: 2 }, '✓ B costs 50 % less, but has no TiFlash left'],
    [
      { losses: lossesOf('machine ✓, zone ✓, 2 machine ✕') },
      '▲ B no longer survives the loss of two machines',
    ],
    [{ costPerMonth: 500 }, '▲ B costs 50 % less, but has no safe change plan', false],
  ];
  for (const [changed, headline, ok = true] of rows)
    it(`make the headline ${headline}`, () => {
      const optionOf = (figures: OptionFigures) => ({
        ...{ ...figures, name: 'B', added: 0, removed: 0 },
        ...differencesOf(today, figures, 'en'),
        change: { ok, steps: 0, minutes: null, outcome: today.outcome },
      });
      const outcome = compareHeadline(optionOf(today), optionOf({ ...today, ...changed }));
      assert.equal(formatOutcome(rendered<Headline>(outcome, 'en')), headline);
    });
});

describe('an option that no longer survives a zone', () => {
  for (const [machine, decidedBy, expected] of [
    ['✕', 'load', '✕ B: The reason'],
    ['✓', 'load', '✕ B no longer survives the loss of one zone'],
    ['✕', 'quorums', '✕ B no longer survives the loss of one zone'],
  ] as const)
    it(`has the headline ${expected} with machine ${machine}, decided by ${decidedBy}`, () => {
      const optionOf = (text: string, outcome: Headline): ComparedOption => {
        const figures = { ...today, losses: lossesOf(text), outcome };
        return {
          ...{ ...figures, name: 'B', added: 0, removed: 0, change: null },
          ...differencesOf(today, figures, 'en'),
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
  const warned = { outcome: { status: 'warning', headline: 'Add 3 TiKV' } } as const;
  const rows: readonly (readonly [
    both: Partial<ComparedOption>,
    last: Partial<ComparedOption>,
    ...string[],
  ])[] = [
    [{}, {}],
    [{}, { costPerMonth: 1001 }, 'Cost a month|1,000 USD|1,001 USD'],
    [{ losses: lossesOf('machine ✓, rack ?, zone ✕') }, {}, 'One rack fails||', 'One zone fails||'],
    [{ untilMonth: 0 }, {}, 'Capacity lasts until|too little today|too little today'],
    [{ yearlyOutageMs: 300_000 }, { yearlyOutageMs: 600_000 }, 'Outage in a year|5 min|10 min'],
    [{ errors: 2 }, {}, 'Errors in the files|2|2'],
    [{}, { revealsDistances: true }, 'A write takes (p99)|10 ms (assumed distances)|10 ms'],
    [warned, {}, '▲ Today, B: Add 3 TiKV'],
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
      const [folded = '', ...others] = notes.map((note) => toValue(note).text);
      const shown = table?.rows.map((row) => row.map((cell) => toValue(cell).text).join('|')) ?? [];
      assert.match(folded, /^\d more rows are equal/);
      assert.deepEqual([...shown, ...others], expected);
    });
});
