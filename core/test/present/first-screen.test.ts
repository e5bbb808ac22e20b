import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { localized } from '#core/base/messages/message';
import type { Part, Rank, Topic } from '#core/model/results/statements/remark';
import { composeScreen, type Extent, reasonOf } from '#core/present/screen';
import type { Statement, Summary } from '#core/present/summary';
import { runs } from '../../../tools/mocha/runs';

const parts = ['reason', 'figures', 'why', 'todo', 'also', 'assumed'] as const;

/** Each statement has a topic of its own, unless `more` gives one. */
const said = (text: string, part: Part, rank?: Rank, more: Partial<Statement> = {}): Statement => ({
  id: text,
  topic: `cause:${text}`,
  part,
  rank,
  text,
  ...more,
});
const several = (texts: string, part: Part, rank: Rank = 'main') =>
  [...texts].map((text) => said(text, part, rank));

const summaryWith = (statements: readonly Statement[], settled: readonly Topic[] = []): Summary => ({
  outcome: { status: 'ok', headline: 'Fine' },
  subject: [],
  settled,
  statements,
  sections: () => [],
});

function shownOf(summary: Summary, extent: Extent = 'first'): string[] {
  const screen = composeScreen(summary, 'en', extent);
  return parts.flatMap((part) => screen[part].map(({ text }) => text));
}

describe('a first screen', () => {
  const disks = { topic: 'disks' } as const;
  const table: readonly (readonly [name: string, Statement[], shown: string, footer: string | undefined])[] =
    [
      [
        'has the parts in their order',
        [
          said('d', 'assumed', 'main'),
          said('c', 'todo', 'main'),
          said('b', 'why', 'main'),
          said('a', 'reason', 'main'),
        ],
        'abcd',
        undefined,
      ],
      ['leaves a statement without a rank to --all', [said('a', 'why')], '', 'the details'],
      [
        'counts the problems that do not fit',
        [...'abcde'].map((text) => said(text, 'also', 'main', { status: 'warning' })),
        'abc',
        '2 more problems and the details',
      ],
      [
        'calls nothing a problem that has no mark',
        several('abcde', 'also'),
        'abc',
        '2 more notes and the details',
      ],
      ['counts the steps that do not fit', several('abcd', 'todo'), 'abc', '1 more step and the details'],
      [
        'counts the assumptions that do not fit',
        several('abcd', 'assumed'),
        'abc',
        'the details and 1 assumption',
      ],
      ['drops no vital step', [...several('abc', 'todo'), said('d', 'todo', 'vital')], 'abcd', undefined],
      [
        'has the worst problem first',
        [
          said('a', 'also', 'main'),
          said('b', 'also', 'main', { status: 'warning' }),
          said('c', 'also', 'main', { status: 'failed' }),
        ],
        'cba',
        undefined,
      ],
      [
        'has a topic once',
        [said('a', 'reason', 'main', disks), said('b', 'also', 'main', disks)],
        'a',
        'the details',
      ],
      [
        'gives a topic to its vital statement',
        [said('a', 'why', 'main', disks), said('b', 'also', 'vital', disks)],
        'b',
        'the details',
      ],
      [
        'lets an action repeat a topic',
        [said('a', 'reason', 'main', disks), said('b', 'todo', 'main', disks)],
        'ab',
        undefined,
      ],
      [
        'has no alternative without its action',
        [said('a', 'todo'), said('b', 'todo', 'main', { isAlternative: true })],
        '',
        '1 more step, 1 more option and the details',
      ],
      [
        'does not count options that have not been tried',
        [
          said('a', 'todo', 'main'),
          said('b', 'todo', 'detail', { isAlternative: true, standsFor: () => undefined }),
        ],
        'a',
        'other possible options and the details',
      ],
    ];
  for (const [name, statements, shown, footer] of table)
    it(name, () => {
      const summary = summaryWith(statements);
      assert.deepEqual(
        [shownOf(summary).join(''), composeScreen(summary, 'en', 'first').footer],
        [shown, footer && `--all has ${footer}.`],
      );
    });

  it('leaves a topic that the headline settles to the reason and the actions', () => {
    const statements = parts.map((part) => said(part, part, 'main', disks));
    assert.deepEqual(shownOf(summaryWith(statements, ['disks'])), ['reason', 'todo']);
  });

  it('words nothing that it does not show, and builds no section', () => {
    const fail = () => assert.fail('This is only for --all.');
    const statements = [said('a', 'why', 'detail', { text: localized(fail), table: fail })];
    assert.deepEqual(shownOf({ ...summaryWith(statements), sections: fail, wholeTable: fail }), []);
  });

  it('and the rest have each statement once, with the same reason as --all', () => {
    const statement = fc.record({
      part: fc.constantFrom(...parts),
      rank: fc.constantFrom('vital', 'main', 'detail'),
      topic: fc.constantFrom('disks', 'cpu', 'cost', 'date', 'memory', 'count', 'data'),
    });
    fc.assert(
      fc.property(fc.array(statement, { maxLength: 30, size: 'max' }), (heads) => {
        const summary = summaryWith(heads.map((head, at) => ({ id: 'id', text: `${at}`, ...head })));
        const everything = heads.map((_, at) => `${at}`).sort();
        assert.deepEqual([...shownOf(summary, 'page'), ...shownOf(summary, 'rest')].sort(), everything);
        assert.deepEqual(shownOf(summary, 'all').sort(), everything);
        const { reason } = composeScreen(summary, 'en', 'all');
        assert.equal(reason.map(({ text }) => text).join(' '), reasonOf(summary, 'en'));
      }),
      runs(200),
    );
  });
});

describe('the commands of a first screen', () => {
  const pd = `pd() { # pd-ctl\n  tiup ctl:$\{VERSION} pd -u http://$\{PD} "$@" </dev/null |\n  awk 1\n}`;
  const setup = [
    'VERSION=v8.5.0',
    'PD=10.0.0.1:2379',
    `export NS="$\{NS:?}"`,
    pd,
    `export NAME="$\{NAME:?set it to the name}"`,
    'store_id() { # ids\n  pd store\n}',
  ];
  const ctl = 'tiup ctl:v8.5.0 pd -u http://10.0.0.1:2379';
  /** The step that defines everything is not shown. */
  const stepOf = (commands: readonly string[], extent: Extent) => {
    const hidden = said('a', 'todo', 'detail', { step: { setup, commands: ['true'] } });
    return composeScreen(
      summaryWith([hidden, said('Act.', 'todo', 'main', { step: { commands } })]),
      'en',
      extent,
    ).todo[0];
  };

  for (const [name, commands, shown] of [
    ['stay as they are if they need nothing', ['tiup list'], ['tiup list']],
    ['call pd-ctl itself', ['pd store 4'], [`${ctl} store 4`]],
    ['have the known values', [`curl $\{PD}/status`], ['curl 10.0.0.1:2379/status']],
    [
      'have a placeholder for an unknown value',
      [`kubectl get -n $\{NS} pod`],
      ['kubectl get -n <your-ns> pod'],
    ],
    ['keep the guard of a secret', [`login "$\{NS:?}"`], [`login "$\{NS:?}"`]],
    [
      'leave out an obvious answer',
      ['# Answer y.', 'tiup cluster stop a -R pd'],
      ['tiup cluster stop a -R pd'],
    ],
    ['wait if they need a comment', ['# Answer y.\n# + a: 1', 'tiup cluster stop a -R pd'], undefined],
    ['wait if they have a condition', ['if true; then tiup list; fi'], undefined],
    ['wait if they need another function', ['pd store delete "$(store_id a)"'], undefined],
    ['wait if PD’s answer decides what runs next', ['pd store 4 && tiup list'], undefined],
    ['wait together if they are long', Array(7).fill('tiup list'), undefined],
  ] as const)
    it(name, () => {
      const { text, step } = stepOf(commands, 'first') ?? {};
      assert.deepEqual(
        [text, step?.commands],
        shown ? ['Act.', shown] : ['Act. --all has the commands.', []],
      );
    });

  it('explain a placeholder once, and a dangerous question, in sentences', () => {
    const step = (text: string, ...commands: string[]) => said(text, 'todo', 'main', { step: { commands } });
    const steps = [
      step('Stop.', `tiup cluster stop $\{CLUSTER}`),
      step('Prune.', '# Answer y.', `tiup cluster prune $\{CLUSTER}`),
    ];
    assert.deepEqual(
      composeScreen(summaryWith(steps), 'en', 'first').todo.map(({ text, step }) => [text, step?.commands]),
      [
        [
          'Stop. Replace <cluster-name> with the name that `tiup cluster list` shows.',
          ['tiup cluster stop <cluster-name>'],
        ],
        [
          'Prune. TiUP lists the nodes that it will wipe. If they are the right ones, answer y.',
          ['tiup cluster prune <cluster-name>'],
        ],
      ],
    );
  });

  it('get the definitions of a hidden step on a page', () =>
    assert.deepEqual(stepOf(['pd store 4'], 'page')?.step?.setup, [setup[0], setup[1], pd]));
});
