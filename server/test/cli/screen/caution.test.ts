import { strict as assert } from 'node:assert';
import { composeScreen, type Summary, summaryMarkdown } from '#core/present';
import { answerScreen } from '#server/report/screen/answer';
import { taskList, tasksOf } from '#server/report/screen/tasks';
import { print } from './one-screen';

describe('an action with a caution', () => {
  const step = { unless: 'Stop no other node.', commands: ['tiup cluster start shop'] };
  const summary: Summary = {
    outcome: { status: 'ok', headline: 'Survives' },
    subject: [],
    statements: [
      { id: 'start', topic: 'step', part: 'todo', rank: 'main', text: 'Bring back zone z3.', step },
    ],
    sections: () => [],
  };
  const view = { id: 'page', language: 'en' } as const;

  for (const [form, draw] of [
    ['a first screen', () => print(summary)],
    ['--all', () => print(summary, 'en', true)],
    ['a hover', () => summaryMarkdown(summary, 'en', 'hover')],
    ['Markdown', () => summaryMarkdown(summary, 'en', 'all')],
    ['the report', () => answerScreen(summary, view).text],
    [
      'a part of the report',
      () => taskList(tasksOf(composeScreen(summary, 'en', 'all'), view), view)?.text ?? '',
    ],
  ] as const)
    it(`has each sentence once in ${form}`, () =>
      assert.deepEqual(
        ['Bring back', 'Stop no other'].map((words) => draw().split(words).length - 1),
        [1, 1],
      ));
});
