import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import type { Summary } from '#core/present/summary';
import { runs } from '../../../../tools/mocha/runs';
import { assertFits, print } from './one-screen';

describe('an answer in the terminal', () => {
  const sentence = fc.nat(10).map((count) => `Start ${'word '.repeat(count)}end.`);
  const text = fc.array(sentence, { maxLength: 12, size: 'max' }).map((sentences) => sentences.join(' '));
  const columns = [0, 1, 2].map(() => ({ title: 'Title', align: 'left' as const }));
  const countOf = (word: string, screen: string) => screen.split(word).length - 1;

  it('fits one screen however many sentences its parts have, and cuts none', () => {
    const step = fc.record({
      title: text,
      commands: fc.array(fc.constantFrom('tiup '.repeat(30).trim(), 'cat <<EOF\na\nEOF'), { maxLength: 30 }),
    });
    const rows = fc.array(fc.constant(['a', '副本', 'b']), { maxLength: 40, size: 'max' });
    const figures = fc.array(fc.record({ label: fc.constant('Downtime'), text, note: text }), {
      maxLength: 4,
    });
    const summaries = fc.record({
      outcome: fc.constant({ status: 'ok', headline: 'Survives' } as const),
      subject: fc.array(sentence),
      notes: fc.array(fc.record({ text })),
      next: fc.array(step),
      sections: fc.array(
        fc.record({
          id: fc.constant('id'),
          title: sentence,
          contents: fc.nat().map((count) => `${count} events`),
        }),
      ),
    });
    const bodies = fc.oneof(
      fc.record({ figures }),
      fc.record({ figures, table: rows.map((own) => ({ columns, rows: own })) }),
    );
    fc.assert(
      fc.property(summaries, bodies, (summary, body) => {
        assertFits({ ...summary, ...body }, 'en');
        const screen = print({ ...summary, ...body });
        assert.equal(countOf('Start', screen), countOf('end.', screen), screen);
      }),
      runs(200),
    );
  });

  it('wraps the long cells of a table, and loses no word', () =>
    fc.assert(
      fc.property(fc.tuple(text, text, text), (row) => {
        const screen = print({ ...steps(), table: { columns, rows: [row] } });
        assert.equal(countOf('word', screen), countOf('word', row.join()), screen);
        assert.ok(
          screen.split('\n').every((line) => line.length <= 100),
          screen,
        );
      }),
      runs(200),
    ));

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

  it('leaves whole sentences to --all if the screen has no room', () => {
    const long = [{ text: `First. Second ${'word '.repeat(600)}end.` }, { text: 'Left out.' }];
    assert.match(print({ ...summary, notes: long }), /\n\nFirst\.\n\n--all/);
  });

  it('keeps three lines, so that no further step takes the place of a reason', () => {
    const long = (word: string) => ({ text: `${word}. 1 ${'word '.repeat(25)}end.` });
    // The head takes 3 lines, the steps 2 + 20 + 1 and the footer 1, which would leave only two lines for notes.
    const next = [1, 19].map((count) => ({ title: 'Act.', commands: Array(count).fill('run') }));
    assert.match(print({ ...summary, notes: [long('First'), long('Reason')], next }), /^Reason\./m);
  });
});
