import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import type { Summary } from '#core/present/summary';
import { runs } from '../../../tools/mocha/runs';
import { assertFits, print } from './one-screen';

describe('an answer in the terminal', () => {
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
