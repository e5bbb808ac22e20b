import { strict as assert } from 'node:assert';
import type { Summary } from '#core/present/summary';
import { codeBlock, inlineMarkdown, summaryMarkdown } from '#core/present/summary-markdown';

const summary: Summary = {
  outcome: { status: 'ok', headline: 'Survives the loss of zone z3' },
  subject: ['orders', 'orders.yaml'],
  figures: [{ label: 'Downtime', text: '18 s', note: 'at most 37 s' }],
  table: {
    columns: [
      { title: 'Role', align: 'left' },
      { title: 'Has', align: 'right' },
    ],
    rows: [['TiKV', { text: '6' }]],
  },
  notes: [{ text: 'The amount of data is assumed.' }],
  next: [{ title: 'Bring back z3.', unless: 'Stop no other node.', commands: ['tiup cluster start orders'] }],
  sections: [{ id: 'events', title: 'Events <8>', items: [{ text: 'z3 fails', items: ['3 stores'] }] }],
};

describe('a summary as Markdown', () => {
  const inView = (gap: string) => [
    `| Role${gap} | Has |\n| :-- | --: |\n| TiKV${gap} | 6 |`,
    '- Downtime: 18 s (at most 37 s)',
    'The amount of data is assumed.',
    '**Next**: Bring back z3. Stop no other node.',
    '```sh\ntiup cluster start orders\n```',
  ];

  it('has the headline, the figures, the notes and the next step', () => {
    assert.deepEqual(summaryMarkdown(summary, { language: 'en' }).split('\n\n'), [
      '**✓ Survives the loss of zone z3**',
      ...inView('&emsp;'),
    ]);
  });

  it('folds the rest', () => {
    assert.deepEqual(summaryMarkdown(summary, { language: 'en', showsAll: true }).split('\n\n').slice(1), [
      'orders · orders.yaml',
      ...inView(''),
      '<details><summary>Events &lt;8></summary>',
      '- z3 fails\n  - 3 stores',
      '</details>',
    ]);
  });

  for (const [text, markdown] of [
    ['Run `regionwise check`.', 'Run `regionwise check`.'],
    ['[a](b) <i> *c*', '\\[a\\](b) \\<i\\> \\*c\\*'],
    ['`a|b`', '\\`a\\|b\\`'],
    ['a\n# b', 'a \\# b'],
  ] as const)
    it(`writes ${JSON.stringify(text)} as text`, () => assert.equal(inlineMarkdown(text), markdown));

  it('keeps a command inside its fence', () => {
    assert.equal(codeBlock(['echo "```"']), '````sh\necho "```"\n````');
  });
});
