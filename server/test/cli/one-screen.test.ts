import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import type { Language } from '#core/base/messages/message';
import { type InputFile, type Outcome, simulate, size, survive, why } from '#core/index';
import { width } from '#core/model/results/width';
import { simulateSummary } from '#core/present/summaries/simulate';
import { sizeSummary } from '#core/present/summaries/size';
import { surviveSummary } from '#core/present/summaries/survive';
import { whySummary } from '#core/present/summaries/why';
import type { Summary } from '#core/present/summary';
import { summaryText } from '#server/cli/output/summary-text';
import { createStyle } from '#server/cli/style';
import type { Terminal } from '#server/cli/terminal';
import { questions, tightRepair } from '../../../core/test/answers/agreement/drawn';
import { runs } from '../../../tools/mocha/runs';

const plain = createStyle('never', { env: {}, interactive: false } as Terminal);

const print = (summary: Summary, language: Language = 'en', all = false) =>
  summaryText(summary, { style: plain, language, all });

function assertFits(summary: Summary, language: Language): void {
  const text = print(summary, language);
  const lines = text.trimEnd().split('\n');
  const commands = summary.next.flatMap((step) => step.commands).flatMap((command) => command.split('\n'));
  const tooWide = lines.filter(
    (line) => width(line) > 100 && !commands.some((one) => one.trim() === line.trim()),
  );
  assert.deepEqual({ tooWide, fits: lines.length <= 30 }, { tooWide: [], fits: true }, text);
  assert.ok(summary.figures.length <= 4);
  assert.doesNotMatch(print(summary, language, true), /undefined|NaN|(?<!\$)\{[a-z]+\}/);
}

/** Asks all four commands. `fail`: by default the worst failure of the coarsest level. */
function assertAnswersFit(files: readonly InputFile[], language: Language, fail?: string): void {
  const options = { language };
  const check = <Result>(
    answer: Outcome<Result>,
    summarize: (result: Result, given: typeof options) => Summary,
  ) => {
    assert.ok(answer.ok, answer.ok ? '' : answer.problem);
    assertFits(summarize(answer.result, options), language);
    return answer.result;
  };
  const { levels } = check(survive(files, options), surviveSummary);
  const domain = fail ?? levels[0]?.failures.find(({ domains }) => domains.length === 1)?.domains[0];
  check(size(files, options), sizeSummary);
  const { stores = [] } =
    domain === undefined ? {} : check(simulate(files, { language, fail: domain }), simulateSummary);
  check(why(files, { language, fail: domain }), whySummary);
  if (stores[0]) check(why(files, { language, store: stores[0].address }), whySummary);
}

describe('an answer in the terminal', () => {
  const samples = readdirSync('samples').filter((name) => !/^(?:README\.md|changes|scenarios)$/.test(name));

  for (const [at, name] of samples.entries()) {
    it(`fits 30 lines of 100 columns: samples/${name}`, () => {
      const files = readdirSync(`samples/${name}`, { recursive: true, encoding: 'utf8' })
        .filter((file) => /\.(?:yaml|json|sql)$/.test(file) && !file.includes('scenario'))
        .map((file) => ({
          path: file.replaceAll('\\', '/'),
          text: readFileSync(`samples/${name}/${file}`, 'utf8'),
        }));
      assertAnswersFit(files, at % 2 === 0 ? 'en' : 'zh-cn');
    });
  }

  const written = readdirSync('samples/writes').filter((file) => file.endsWith('.yaml'));
  const scenarios = written.filter((file) => file.includes('.scenario.'));
  for (const [at, scenario] of scenarios.slice(0, runs(scenarios.length).numRuns).entries()) {
    it(`fits, and meets its expectations: samples/writes/${scenario}`, () => {
      const files = written.map((path) => ({ path, text: readFileSync(`samples/writes/${path}`, 'utf8') }));
      const language = at % 2 === 0 ? 'en' : 'zh-cn';
      const answer = simulate(files, { scenario, language });
      assert.ok(answer.ok, answer.ok ? '' : answer.problem);
      assertFits(simulateSummary(answer.result, { language }), language);
      assert.deepEqual([...new Set(answer.result.expect.map(({ ok }) => ok))], [true]);
    });
  }

  it('fits one screen for random clusters', () => {
    fc.assert(
      fc.property(questions, fc.constantFrom('en', 'zh-cn'), ({ files, fail }, language) =>
        assertAnswersFit(files, language, fail),
      ),
      { ...runs(6), endOnFailure: true, examples: [[tightRepair, 'zh-cn']] },
    );
  }).timeout(0);

  it('fits one screen whatever the length of its parts', () => {
    const text = fc
      .nat(120)
      .chain((count) => fc.constantFrom('word ', '副本', 'x').map((one) => one.repeat(count)));
    const value = fc.record({ text, note: text });
    const step = fc.record({
      title: fc.nat(60).map((count) => 'do it '.repeat(count)),
      commands: fc.array(fc.constantFrom('tiup '.repeat(30).trim(), 'cat <<EOF\na\nEOF'), { maxLength: 30 }),
    });
    const columns = [0, 1, 2].map(() => ({ title: 'Title', align: 'left' as const }));
    const rows = fc.array(fc.tuple(value, value, value), { maxLength: 40, size: 'max' });
    const figures = fc.array(fc.record({ label: fc.constant('Downtime'), text, note: text }), {
      maxLength: 4,
    });
    const summaries = fc.record({
      outcome: fc.constant({ status: 'ok', headline: 'Survives' } as const),
      subject: fc.array(text),
      notes: fc.array(value),
      next: fc.array(step),
      sections: fc.array(fc.record({ id: fc.constant('id'), title: text, contents: text })),
    });
    const bodies = fc.oneof(
      fc.record({ figures }),
      fc.record({ figures, table: rows.map((own) => ({ columns, rows: own })) }),
    );
    fc.assert(
      fc.property(summaries, bodies, (summary, body) => assertFits({ ...summary, ...body }, 'en')),
      runs(200),
    );
  });

  const steps = (...counts: number[]): Summary => ({
    outcome: { status: 'failed', headline: 'Service does not return by itself' },
    subject: [],
    figures: [],
    notes: [],
    next: counts.map((count, at) => ({
      title: `Step ${at + 1}.`,
      commands: Array(count).fill(`run ${at + 1}`),
    })),
    sections: [{ id: 'events', title: 'Events', contents: '8 events', text: 'Text.' }],
  });
  const table: readonly (readonly [commands: number[], shown: number, footer: string])[] = [
    [[2, 3], 5, '--all shows 8 events.'],
    [[10, 20], 10, '--all shows 1 more step and 8 events.'],
    [[10, 20, 1], 10, '--all shows 2 more steps and 8 events.'],
    [[40, 1], 0, '--all shows the commands, 1 more step and 8 events.'],
  ];
  for (const [commands, shown, footer] of table) {
    it(`shows a step whole or not at all: ${commands.join(' and ')} commands`, () => {
      const count = (text: string) => text.match(/^ {2}run /gm)?.length ?? 0;
      const text = print(steps(...commands));
      assert.deepEqual([count(text), text.trimEnd().split('\n').at(-1)], [shown, footer]);
      assert.equal(
        count(print(steps(...commands), 'en', true)),
        commands.reduce((a, b) => a + b),
      );
    });
  }
});

describe('the last note of a screen', () => {
  const notes = [...Array.from({ length: 7 }, () => 'Short.'), `${'word '.repeat(25)}end.`, 'Left out.'];
  const summary: Summary = {
    outcome: { status: 'ok', headline: 'Fine' },
    subject: ['shop'],
    figures: [],
    notes: notes.map((text) => ({ text })),
    next: [],
    sections: [],
  };
  it('is not cut while the screen has room', () => assert.match(print(summary), /word end\.\n\n--all/));
});
