import { strict as assert } from 'node:assert';
import type { Summary } from '#core/present/summary';
import { codeBlock, inlineMarkdown, summaryMarkdown } from '#core/present/summary-markdown';

const summary: Summary = {
  outcome: { status: 'ok', headline: 'Survives the loss of zone z3' },
  subject: ['orders', 'orders.yaml'],
  table: {
    columns: [
      { title: 'Role', align: 'left' },
      { title: 'Has', align: 'right' },
    ],
    rows: [['TiKV', { text: '6' }]],
  },
  statements: [
    { id: 'quorum', topic: 'quorums', part: 'reason', rank: 'main', text: 'Two replicas are left.' },
    {
      id: 'downtime',
      topic: 'downtime',
      part: 'figures',
      rank: 'main',
      label: 'Downtime',
      text: '18 s',
      note: 'at most 37 s',
    },
    {
      id: 'start',
      topic: 'step',
      part: 'todo',
      rank: 'main',
      text: 'Bring back z3.',
      step: { unless: 'Stop no other node.', commands: ['tiup cluster start orders'] },
    },
    { id: 'data', topic: 'data', part: 'assumed', text: 'The amount of data is assumed.' },
  ],
  sections: () => [{ id: 'events', title: 'Events <8>', items: [{ text: 'z3 fails', items: ['3 stores'] }] }],
};

describe('a summary as Markdown', () => {
  const head = ['**✓ Survives the loss of zone z3.**', 'Two replicas are left.'];
  const inView = (gap: string) => [
    `| Role${gap} | Has |\n| :-- | --: |\n| TiKV${gap} | 6 |`,
    '- Downtime: 18 s (at most 37 s)',
    '**To do**',
    'Bring back z3. Stop no other node.',
  ];

  it('has the first screen without commands in a hover', () => {
    assert.deepEqual(summaryMarkdown(summary, 'en', 'hover').split('\n\n'), [...head, ...inView('&emsp;')]);
  });

  it('has every statement, and folds the sections', () => {
    assert.deepEqual(summaryMarkdown(summary, 'en', 'all').split('\n\n'), [
      ...head,
      'orders · orders.yaml',
      ...inView(''),
      '```sh\ntiup cluster start orders\n```',
      '**Assumed**',
      '- The amount of data is assumed.',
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

describe('a code span of a message', () => {
  for (const text of ['Set `workload.qps`.', '(`a`, `b c`)', '请设置`--data`。'])
    it(`stays code: ${text}`, () => assert.equal(inlineMarkdown(text), text));

  it('is not paired with the backtick of a name', () => {
    assert.equal(inlineMarkdown('Cluster `a: set `--data`.'), 'Cluster \\`a: set `--data`.');
  });
});
