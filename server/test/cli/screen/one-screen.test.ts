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

  const empty: Summary = {
    outcome: { status: 'ok', headline: 'Survives' },
    subject: [],
    statements: [],
    sections: () => [],
  };

  it('fits the width however long its statements are, and cuts none', () => {
    const statement = fc.record({
      part: fc.constantFrom('reason', 'figures', 'why', 'todo', 'also', 'assumed'),
      rank: fc.constantFrom('vital', 'main', 'detail'),
      text,
    });
    fc.assert(
      fc.property(fc.array(statement, { maxLength: 20, size: 'max' }), (heads) => {
        const statements = heads.map((head, at) => ({
          id: 'id',
          topic: `cause:${at}` as const,
          label: 'Downtime',
          ...head,
        }));
        const summary = { ...empty, statements };
        assertFits(summary, 'en');
        const screen = print(summary);
        assert.equal(countOf('Start', screen), countOf('end.', screen), screen);
        assert.equal(
          countOf('word', print(summary, 'en', true)),
          countOf('word', heads.map((one) => one.text).join()),
        );
      }),
      runs(200),
    );
  });

  it('wraps the long cells of a table, and loses no word', () =>
    fc.assert(
      fc.property(fc.tuple(text, text, text), (row) => {
        const screen = print({ ...empty, table: { columns, rows: [row] } });
        assert.equal(countOf('word', screen), countOf('word', row.join()), screen);
        assert.ok(
          screen.split('\n').every((line) => line.length <= 100),
          screen,
        );
      }),
      runs(200),
    ));

  it('has every row of a long table', () => {
    const rows = Array.from({ length: 40 }, () => ['row', '副本', 'b']);
    assert.equal(countOf('row', print({ ...empty, table: { columns, rows } })), 40);
  });

  it('draws each part under its title', () => {
    const head = { id: 'id', rank: 'main' } as const;
    const statements: Summary['statements'] = [
      { ...head, topic: 'cause', part: 'reason', text: 'Two replicas are left.' },
      { ...head, topic: 'downtime', part: 'figures', label: 'Downtime', text: '18 s' },
      { ...head, topic: 'leaders', part: 'why', text: 'Leaders are elected.' },
      {
        ...head,
        topic: 'step:1',
        part: 'todo',
        text: 'Start them:',
        step: { commands: ['tiup cluster start a'] },
      },
      { ...head, topic: 'option', part: 'todo', text: 'Or replace them.', isAlternative: true },
      { ...head, topic: 'step:2', part: 'todo', text: 'Wait.' },
      { ...head, topic: 'cpu', part: 'also', text: 'TiDB is busy.', status: 'warning' },
      { ...head, topic: 'replicas', part: 'assumed', text: '3 replicas are assumed.' },
    ];
    assert.equal(
      print({ ...empty, statements, more: ['8 events'], assumptionCount: 2 }),
      `✓ Survives.
  Two replicas are left.

  Downtime  18 s

Why
  Leaders are elected.

To do
  1  Start them:
     tiup cluster start a
     Or replace them.
  2  Wait.

Also
  ▲ TiDB is busy.

Assumed
  3 replicas are assumed.

--all has 8 events and 2 assumptions.
`,
    );
  });
});
