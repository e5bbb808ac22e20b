import { strict as assert } from 'node:assert';
import { message, verbatim } from '#core/base/messages/message';
import { exactly } from '#core/base/units/quantity';
import { differencesOf, gainsAndDrawbacks } from '#core/commands/compare/differences';
import type { LossHarm } from '#core/commands/compare/harm';
import { compareVerdict, optionVerdict } from '#core/commands/compare/headline';
import { type OptionFigures, unreadFigures } from '#core/commands/compare/option';
import { formatOutcome, type Headline } from '#core/model/results/outcome';
import type { ComparedOption } from '#core/model/results/proposal/compare-result';
import { composeScreen } from '#core/present/screen';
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

function toldOf(before: ComparedOption, after: ComparedOption): string {
  const { outcome, remarks } = compareVerdict(before, after, 'en');
  return [`${formatOutcome(outcome)}.`, ...remarks.map(({ text }) => text)].join(' ');
}

const waiting = (writeMs: number, readMs = 1) => ({ readMs, writeMs });

const { problem: _, ...empty } = unreadFigures(message(verbatim('')), 'en');
const today: OptionFigures = {
  ...empty,
  outcome: { status: 'ok', headline: 'All is well' },
  nodes: [{ component: 'tiflash', count: 2, byZone: {} }],
  ...survivalOf('machine ✓, zone ✓, 2 machine ✓'),
  ...{ writeMs: exactly(10), waits: waiting(10), costPerMonth: 1000, untilMonth: 20, until: 'month 20' },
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
    ['zone ✕', 'zone ✓?', 'probably survives the loss of any one zone'],
    ['zone ✓?', 'zone ✕', 'no longer survives the loss of one zone'],
    ['zone ✓?', 'zone ✕?', 'probably no longer survives the loss of one zone'],
    ['zone ✕', 'zone ▲', 'survives the loss of any one zone (▲ TiFlash stops)'],
    ['machine ✓, zone ✕', 'machine ✓, rack ✓, zone ✕', 'survives the loss of any one rack'],
    [
      'machine ✓, 2 machine ✕',
      'machine ✓, zone ✓, 2 machine ✓',
      'survives the loss of any one zone',
      'survives any two machines',
    ],
    ['machine ✓, zone ✓', 'machine ✓', 'no longer survives the loss of one zone'],
    ['machine ✓', 'machine ✓, zone ✕✕'],
    ['zone ✕✕', 'zone ✕', 'keeps its data if one zone is lost'],
    ['zone ✕✕', 'zone ?/✓', 'keeps its data if one zone is lost'],
    ['machine ✕/✓', 'machine ✕✕', 'loses data for good if one machine is lost'],
    ['machine ✕/✓', 'machine ✕', 'has data offline if one machine is lost'],
    ['2 machine ✕', '2 machine ✕/✓', 'survives any two stores'],
    [
      'machine ✓',
      'machine ✓, zone ✓, region ✓',
      'survives the loss of any one region',
      'survives the loss of any one zone',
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

  // biome-ignore format: One row a line is easier to check.
  const rows: readonly (readonly [Partial<OptionFigures>, string, hasWay?: false])[] = [
    [{ waits: waiting(8.1), writeMs: exactly(9.1), untilMonth: 22 }, '✓ Option B has as many nodes as today, and survives the same failures. With this change, all is well.'],
    [{ costPerMonth: 990 }, '✓ Option B saves 10 USD a month. With this change, all is well.'],
    [{ costPerMonth: 1100, untilMonth: 23, until: 'month 23' }, '✓ Option B lasts until month 23 instead of month 20. But it costs 100 USD more a month.'],
    [{ costPerMonth: 2000, waits: waiting(30) }, '▲ Option B makes a write wait 30 ms instead of 10 ms. The comparison shows no advantage over today’s cluster.'],
    [{ waits: waiting(9), writeMs: exactly(5) }, '✓ Option B takes 5 ms for a write instead of 10 ms. With this change, all is well.'],
    [{ waits: waiting(4, 9) }, '✓ Option B cuts a write’s wait from 10 ms to 4 ms, but a read waits 9 ms. With this change, all is well.'],
    [{ waits: waiting(13), ...survivalOf('machine ✓, zone ✓, region ✓') }, '✓ Unlike today’s cluster, option B survives the loss of any one region. But it makes a write wait 13 ms instead of 10 ms.'],
    [{ costPerMonth: 500, nodes: [], untilMonth: 2 }, '✓ Option B saves 500 USD a month, but has no TiFlash left. With this change, all is well.'],
    [{ ...survivalOf('machine ✓, zone ✓, 2 machine ✕') }, '▲ Option B no longer survives the loss of two machines.'],
    [{ costPerMonth: 500 }, '▲ Option B saves 500 USD a month. But it has no safe change plan.', false],
    [{ costPerMonth: 2000 }, '▲ Option B costs 1,000 USD more a month. It also has no safe change plan.', false],
    [{ nodes: [] }, '▲ Option B has no TiFlash left. It also has no safe change plan.', false],
    [{ costPerMonth: 2000, untilMonth: 30, until: 'month 30', outcome: { status: 'unknown', headline: 'Zones are unknown' } }, '? Option B lasts until month 30 instead of month 20. But it costs 1,000 USD more a month. One question stays open: zones are unknown.'],
    [{ costPerMonth: 2000, outcome: { status: 'warning', headline: 'PD lacks memory' } }, '▲ Option B costs 1,000 USD more a month. With this change, PD lacks memory.'],
    [{ costPerMonth: 500, ...survivalOf('machine ✓, zone ✕✕') }, '▲ Option B loses data for good if one zone is lost. In return, it saves 500 USD a month.'],
    [{ waits: waiting(30), distantSites: {}, ...survivalOf('machine ✓, zone ✓, region ▲') }, '✓ Option B survives the loss of any one region (▲ TiFlash stops). But it makes a write wait 30 ms instead of 10 ms.'],
  ];
  for (const [changed, headline, ok = true] of rows)
    it(`make the headline ${headline}`, () => {
      const optionOf = (figures: OptionFigures) => ({
        ...{ ...figures, name: 'B', added: 0, removed: 0 },
        ...listsOf(today, figures),
        change: { ok, steps: 0, minutes: null, outcome: today.outcome },
      });
      assert.equal(toldOf(optionOf(today), optionOf({ ...today, ...changed })), headline);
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
      formatOutcome(compareVerdict(optionOf(today), shown, 'en').outcome),
      '✓ Option B survives the loss of any one region, but a write waits 70 ms',
    );
  });
});

describe('an option that no longer survives a zone', () => {
  for (const [machine, decidedBy, expected] of [
    [
      '✕',
      'load',
      '✕ Option B cannot carry its load. It also no longer survives the loss of one machine. With this change, the reason.',
    ],
    ['✓', 'load', '✕ Option B no longer survives the loss of one zone. With this change, the reason.'],
    ['✕', 'quorums', '✕ Option B no longer survives the loss of one machine. With this change, the reason.'],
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
      assert.equal(toldOf(before, after), expected);
      const listed = optionVerdict(before, after, 'B', 'en');
      assert.equal(`${formatOutcome(listed)}. ${listed.reason}`, expected.replace('Option B', 'B'));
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
    [{ untilMonth: 0 }, {}, 'Capacity|not enough|not enough'],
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
    [{}, { revealsDistances: true }],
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
      const { outcome } = compareVerdict(...options, 'en');
      const summary = compareSummary({ schema: 'regionwise/compare/1', outcome, options }, 'en');
      const { table, also, footer = '' } = composeScreen(summary, 'en', 'first');
      const others = also.map(({ text }) => text);
      const shown = table?.rows.map((row) => row.map((cell) => toValue(cell).text).join('|')) ?? [];
      assert.match(footer, /^--all has the whole table/);
      assert.deepEqual([...shown, ...others], expected);
    });
});
